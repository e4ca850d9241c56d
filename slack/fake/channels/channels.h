// The channels of the fake Slack, and the chat.*, pins.* and conversations.* methods.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "slack/fake/core/users.h"

namespace slack::fake {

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

class Channels {
 public:
  using Json = nlohmann::json;

  struct Posted {
    crdt::WallTime at;
    std::string channel;
    std::string ts;
    std::string metadata;
  };

  explicit Channels(const Users& users) : users_(users) {}

  [[nodiscard]] Json call(crdt::WallTime now, const std::string& method, Json arguments);

  // Posts a message as a person.
  void say(crdt::WallTime now, const std::string& channel, std::string user, std::string text);
  // Removes the app from a channel until it is invited again.
  void expel(const std::string& channel) { closed_[channel] = true; }
  void invite(const std::string& channel) { closed_.erase(channel); }

  // Oldest first, including ephemeral messages.
  [[nodiscard]] const std::vector<ChannelMessage>& messages(std::string_view channel) const;
  // The channels that have ever had a message.
  [[nodiscard]] std::vector<std::string> ids() const;
  // Every message that the app posted for all to see, including deleted ones.
  [[nodiscard]] const std::vector<Posted>& posted() const { return posted_; }
  [[nodiscard]] static std::string direct_channel(const std::string& user) { return "D" + user; }

 private:
  [[nodiscard]] Json post(crdt::WallTime now, const Json& arguments, bool ephemeral);
  [[nodiscard]] Json update(const Json& arguments);
  [[nodiscard]] Json erase(const Json& arguments);
  [[nodiscard]] Json pin(const Json& arguments, bool pinned);
  [[nodiscard]] Json history(const Json& arguments) const;
  [[nodiscard]] ChannelMessage* find(const Json& arguments, std::string_view field);
  [[nodiscard]] std::string next_ts(crdt::WallTime now);

  const Users& users_;
  std::map<std::string, std::vector<ChannelMessage>, std::less<>> channels_;
  std::map<std::string, bool, std::less<>> closed_;
  std::vector<Posted> posted_;
  std::int64_t last_ts_us_ = 0;
};

}  // namespace slack::fake
