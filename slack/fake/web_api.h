// The fake Slack: one workspace with its Web API, channels, users, OAuth, modals and events.
// It does no I/O and reads no clock. Responses follow docs.slack.dev/reference/methods: status 200
// with "ok" and perhaps "error", or 429 with Retry-After. Memory grows with use.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "slack/fake/channels/channels.h"
#include "slack/fake/client.h"
#include "slack/fake/core/users.h"
#include "slack/fake/limits.h"
#include "slack/fake/oauth.h"

namespace slack::fake {

struct WebCall {
  std::string method;         // "chat.postMessage"
  std::string authorization;  // The header as it came.
  std::string content_type;
  std::string body;
  std::string image{};  // For callers in the same process: replaces a multipart body.
};

struct WebReply {
  int status = 200;
  std::chrono::seconds retry_after{0};
  std::string body;
};

class SlackWebApi {
 public:
  static constexpr const char* kTeam = "T1";  // The default of SlackSetup::team.
  static constexpr const char* kAppUser = kBotUserId;

  // `token` is a bot token with all scopes. If it is empty, only OAuth issues tokens.
  explicit SlackWebApi(std::string token, SlackSetup setup = {})
      : token_(std::move(token)), setup_(std::move(setup)) {}
  SlackWebApi(const SlackWebApi&) = delete;
  SlackWebApi& operator=(const SlackWebApi&) = delete;

  [[nodiscard]] WebReply call(crdt::WallTime now, const WebCall& call);

  // Performs the fields of a node::ApiCall, encoded as the node's client encodes them. An empty
  // `token` selects the constructor's.
  [[nodiscard]] WebReply perform(crdt::WallTime now, std::string_view method, std::string arguments,
                                 std::string_view token = {}, std::string image = {});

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
  [[nodiscard]] Views& views() { return views_; }
  [[nodiscard]] Client& client() { return client_; }

  // Refuses every call of `method` with this error code. An empty code ends that.
  void refuse(const std::string& method, std::string error) {
    refusals_[method] = std::move(error);
  }
  // How often `method` was called, including refused calls.
  [[nodiscard]] std::uint64_t calls(const std::string& method) const;

  // What people do and see in channels. See Channels.
  using Posted = Channels::Posted;
  void say(crdt::WallTime now, const std::string& channel, std::string user, std::string text) {
    channels_.say(now, channel, std::move(user), std::move(text));
  }
  void expel(const std::string& channel) { channels_.expel(channel); }
  void invite(const std::string& channel) { channels_.invite(channel); }
  [[nodiscard]] const std::vector<ChannelMessage>& messages(std::string_view channel) const {
    return channels_.messages(channel);
  }
  [[nodiscard]] const std::vector<ChannelMessage>& direct_messages(const std::string& user) const {
    return messages(Channels::direct_channel(user));
  }
  [[nodiscard]] std::vector<std::string> channels() const { return channels_.ids(); }
  [[nodiscard]] const std::vector<Posted>& posted() const { return channels_.posted(); }

 private:
  using Json = nlohmann::json;

  [[nodiscard]] Json answer(crdt::WallTime now, const std::string& method, const TokenGrant& grant,
                            const Json& arguments, const std::string& image);
  [[nodiscard]] Json identify(crdt::WallTime now, const TokenGrant& grant) const;

  std::string token_;
  SlackSetup setup_;
  EventQueue events_{setup_};
  Files files_{setup_};
  Users users_{setup_, files_, events_};
  OAuth oauth_{setup_, events_, token_};
  Views views_{setup_};
  Client client_{setup_, views_, files_};
  SlackLimits limits_;
  std::map<std::string, std::string> refusals_;
  std::map<std::string, std::uint64_t> calls_;
  Channels channels_{users_};
};

}  // namespace slack::fake
