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
#include "slack/fake/client.h"
#include "slack/fake/limits.h"
#include "slack/fake/oauth.h"
#include "slack/fake/users.h"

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

struct ChannelMessage {
  std::string ts;
  std::string user;  // Who wrote it: a person, or the app.
  std::string text;
  std::string blocks;    // JSON, an array; empty where there are none.
  std::string metadata;  // JSON, an object; empty where there is none.
  std::string seen_by;   // An ephemeral one: the only person who sees it.
  bool pinned = false;
  int edits = 0;

  bool operator==(const ChannelMessage&) const = default;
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

  // --- what people do ---
  void say(crdt::WallTime now, const std::string& channel, std::string user, std::string text);
  // The app is not in a channel any more, until it is invited again.
  void expel(const std::string& channel) { closed_[channel] = true; }
  void invite(const std::string& channel) { closed_.erase(channel); }

  // --- what people see ---
  // Oldest first; ephemeral ones among them.
  [[nodiscard]] const std::vector<ChannelMessage>& messages(std::string_view channel) const;
  [[nodiscard]] std::vector<std::string> channels() const;  // In which there ever was a message.
  [[nodiscard]] static std::string direct_channel(const std::string& user) { return "D" + user; }
  [[nodiscard]] const std::vector<ChannelMessage>& direct_messages(const std::string& user) const {
    return messages(direct_channel(user));
  }

  // Every message that the app posted for all to see, deleted ones included.
  struct Posted {
    crdt::WallTime at;
    std::string channel;
    std::string ts;
    std::string metadata;
  };
  [[nodiscard]] const std::vector<Posted>& posted() const { return posted_; }

 private:
  using Json = nlohmann::json;

  [[nodiscard]] Json answer(crdt::WallTime now, const std::string& method, const TokenGrant& grant,
                            const Json& arguments, const std::string& image);
  [[nodiscard]] Json identify(crdt::WallTime now, const TokenGrant& grant) const;
  [[nodiscard]] Json answer_in_channel(crdt::WallTime now, const std::string& method,
                                       Json arguments);
  [[nodiscard]] Json post(crdt::WallTime now, const Json& arguments, bool ephemeral);
  [[nodiscard]] Json update(const Json& arguments);
  [[nodiscard]] Json erase(const Json& arguments);
  [[nodiscard]] Json pin(const Json& arguments, bool pinned);
  [[nodiscard]] Json history(const Json& arguments) const;
  [[nodiscard]] ChannelMessage* find(const Json& arguments, std::string_view field);
  [[nodiscard]] std::string next_ts(crdt::WallTime now);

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
  std::map<std::string, std::vector<ChannelMessage>, std::less<>> channels_;
  std::map<std::string, bool, std::less<>> closed_;
  std::vector<Posted> posted_;
  std::int64_t last_ts_us_ = 0;
};

}  // namespace slack::fake
