// The fake Slack: one workspace with its Web API, channels, users, OAuth, modals and events.
// It does no I/O and reads no clock. Responses follow docs.slack.dev/reference/methods: status 200
// with "ok" and perhaps "error", or 429 with Retry-After. Memory grows with use.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "slack/fake/channels/channels.h"
#include "slack/fake/channels/people.h"
#include "slack/fake/channels/uploads.h"
#include "slack/fake/client.h"
#include "slack/fake/core/emoji.h"
#include "slack/fake/core/user_groups.h"
#include "slack/fake/core/users.h"
#include "slack/fake/limits.h"
#include "slack/fake/methods.h"
#include "slack/fake/oauth.h"

namespace slack::fake {

struct WebCall {
  std::string method;         // "chat.postMessage"
  std::string authorization;  // The header as it came.
  std::string content_type;
  std::string body;
  std::string image{};  // For callers in the same process: replaces a multipart body.
};

class SlackWebApi {
 public:
  static constexpr const char* kTeam = "T1";  // The default of SlackSetup::team.

  // `token` is a bot token with all scopes. If it is empty, only OAuth issues tokens.
  explicit SlackWebApi(std::string token, SlackSetup setup = {})
      : token_(std::move(token)), setup_(std::move(setup)) {}
  SlackWebApi(const SlackWebApi&) = delete;
  SlackWebApi& operator=(const SlackWebApi&) = delete;

  [[nodiscard]] WebReply call(crdt::WallTime now, const WebCall& call);

  // Performs the fields of a node::ApiCall, encoded as the node's client encodes them. An empty
  // `token` selects the constructor's. With a `url`, this is post().
  [[nodiscard]] WebReply perform(crdt::WallTime now, std::string_view method, std::string arguments,
                                 std::string_view token = {}, std::string image = {},
                                 std::string_view url = {});

  // Answers a POST to a response_url or an upload_url, by URL or path. For calls() and refuse(),
  // these count as the methods "response_url" and "upload_url".
  [[nodiscard]] WebReply post(crdt::WallTime now, std::string_view url, std::string_view body);

  // Answers a GET of an avatar or a private file, by URL or path: 200, 403 or 404.
  [[nodiscard]] WebReply download(crdt::WallTime now, std::string_view url,
                                  std::string_view authorization = {}) const;

  // The Authorization header for `token`, or for the constructor's if it is empty.
  [[nodiscard]] std::string bearer(std::string_view token = {}) const;

  [[nodiscard]] SlackSetup& setup() { return setup_; }  // Changes apply at once.
  [[nodiscard]] Users& users() { return users_; }
  [[nodiscard]] const Users& users() const { return users_; }
  [[nodiscard]] OAuth& oauth() { return oauth_; }
  [[nodiscard]] const OAuth& oauth() const { return oauth_; }
  [[nodiscard]] EventQueue& events() { return events_; }
  [[nodiscard]] Files& files() { return files_; }
  [[nodiscard]] Emoji& emoji() { return emoji_; }
  [[nodiscard]] UserGroups& user_groups() { return user_groups_; }
  [[nodiscard]] Views& views() { return views_; }
  [[nodiscard]] Client& client() { return client_; }
  [[nodiscard]] People& people() { return people_; }
  [[nodiscard]] Directory& directory() { return directory_; }
  [[nodiscard]] Responses& responses() { return responses_; }

  // Every message and view of the app that passed the limit checks, oldest first.
  [[nodiscard]] const std::vector<AcceptedPayload>& accepted() const { return payloads_.all(); }

  // Refuses every call of `method` with this error code. An empty code ends that.
  void refuse(const std::string& method, std::string error) {
    refusals_[method] = std::move(error);
  }
  // How often `method` was called, including refused calls.
  [[nodiscard]] std::uint64_t calls(const std::string& method) const;

  // Removes the bot from a channel or adds it, without an event.
  void expel(const std::string& channel) { directory_.at(channel).members.erase(kBotUserId); }
  void invite(const std::string& channel) { directory_.at(channel).members.insert(kBotUserId); }

  // What people see. See Channels.
  using Posted = Channels::Posted;
  [[nodiscard]] const std::vector<ChannelMessage>& messages(std::string_view channel) const {
    return channels_.messages(channel);
  }
  [[nodiscard]] const std::vector<ChannelMessage>& direct_messages(const std::string& user) const {
    return messages(Directory::direct_channel(user));
  }
  [[nodiscard]] std::vector<ChannelMessage> ephemeral_messages(std::string_view user) const {
    return channels_.ephemeral_messages(user);
  }
  [[nodiscard]] std::vector<std::string> channels() const { return channels_.ids(); }
  [[nodiscard]] const std::vector<Posted>& posted() const { return channels_.posted(); }

 private:
  using Json = nlohmann::json;

  [[nodiscard]] Json answer(crdt::WallTime now, const std::string& method, const TokenGrant& grant,
                            const Json& arguments, const std::string& image);
  // Returns a scope that the call needs and the token lacks, or an empty string.
  [[nodiscard]] std::string missing_scope(const MethodInfo& method, const TokenGrant& grant,
                                          const Json& arguments);
  [[nodiscard]] Json invite_users(crdt::WallTime now, const Json& arguments);
  [[nodiscard]] Json identify(crdt::WallTime now, const TokenGrant& grant) const;

  std::string token_;
  SlackSetup setup_;
  EventQueue events_{setup_};
  Files files_{setup_};
  Users users_{setup_, files_, events_};
  OAuth oauth_{setup_, events_, token_};
  PayloadLog payloads_{setup_};
  Directory directory_{setup_, users_};
  Channels channels_{setup_, directory_, events_, payloads_};
  People people_{setup_, directory_, channels_, events_};
  Responses responses_{setup_, channels_, payloads_};
  Uploads uploads_{setup_, directory_, channels_};
  Views views_{setup_, payloads_};
  Client client_{setup_, users_, views_, files_, directory_, channels_, responses_};
  Emoji emoji_;
  UserGroups user_groups_;
  SlackLimits limits_;
  std::map<std::string, std::string> refusals_;
  std::map<std::string, std::uint64_t> calls_;
};

}  // namespace slack::fake
