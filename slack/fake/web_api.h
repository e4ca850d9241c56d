// SlackWebApi: the pretend Slack's Web API, and the channels that people look at.
//
// Shape    pure: the time is handed in. call() answers as Slack does: status 200 with "ok" and
//          perhaps "error", 429 with Retry-After. Knows auth.test, chat.postMessage, .update,
//          .delete, .postEphemeral, pins.add, .remove and conversations.history.
// Size     grows with what is posted: a run's or a demo's worth.
// Laws     a ts names one message of its channel, and later messages have greater ones.
// Source   docs.slack.dev/reference/methods. Reading methods take no JSON, only a form.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "slack/fake/limits.h"

namespace slack::fake {

struct WebCall {
  std::string method;         // "chat.postMessage"
  std::string authorization;  // The header as it came.
  std::string content_type;
  std::string body;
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
  static constexpr const char* kTeam = "T1";
  static constexpr const char* kAppUser = "UMUSTER";

  explicit SlackWebApi(std::string token) : token_(std::move(token)) {}

  [[nodiscard]] WebReply call(crdt::WallTime now, const WebCall& call);

  // --- what people do ---
  void say(crdt::WallTime now, const std::string& channel, std::string user, std::string text);
  // The app is not in a channel any more, until it is invited again.
  void expel(const std::string& channel) { closed_[channel] = true; }
  void invite(const std::string& channel) { closed_.erase(channel); }

  // --- what people see ---
  // Oldest first; ephemeral ones among them.
  [[nodiscard]] const std::vector<ChannelMessage>& messages(std::string_view channel) const;
  [[nodiscard]] std::vector<std::string> channels() const;  // In which there ever was a message.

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

  [[nodiscard]] Json answer(crdt::WallTime now, const std::string& method, const Json& arguments);
  [[nodiscard]] Json post(crdt::WallTime now, const Json& arguments, bool ephemeral);
  [[nodiscard]] Json update(const Json& arguments);
  [[nodiscard]] Json erase(const Json& arguments);
  [[nodiscard]] Json pin(const Json& arguments, bool pinned);
  [[nodiscard]] Json history(const Json& arguments) const;
  [[nodiscard]] ChannelMessage* find(const Json& arguments, std::string_view field);
  [[nodiscard]] std::string next_ts(crdt::WallTime now);

  std::string token_;
  SlackLimits limits_;
  std::map<std::string, std::vector<ChannelMessage>, std::less<>> channels_;
  std::map<std::string, bool, std::less<>> closed_;
  std::vector<Posted> posted_;
  std::int64_t last_ts_us_ = 0;
};

}  // namespace slack::fake
