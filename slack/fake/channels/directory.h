// The channels of the fake Slack and their members, and the methods that read or change them.
//
// Every id that starts with C or G exists. Until a test sets it up otherwise, it is a public
// channel that contains the bot and every user. "D" and the id of a known user is that user's DM
// with the bot.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "slack/fake/core/users.h"

namespace slack::fake {

struct SlackChannel {
  std::string id;
  std::string name{};  // Empty selects the id in lower case.
  bool is_private = false;
  std::set<std::string> members{};  // The bot is kBotUserId.
  bool has_everyone = false;        // Every person is a member. This does not include the bot.
  bool archived = false;
  std::string topic{};

  [[nodiscard]] bool is_direct() const { return id.starts_with('D'); }
  [[nodiscard]] bool contains(const std::string& user) const {
    return members.contains(user) || (has_everyone && user != kBotUserId);
  }
  // The channel_type of a message event: "channel", "group" or "im".
  [[nodiscard]] std::string_view type() const;
};

class Directory {
 public:
  static constexpr std::size_t kNameCharsMax = 80;
  static constexpr std::size_t kInviteesMax = 100;  // In one call of conversations.invite.

  Directory(const SlackSetup& setup, const Users& users) : setup_(setup), users_(users) {}

  // Adds or replaces a channel, without an event.
  void add(SlackChannel channel);
  // Returns nullptr if there is no such channel. From its first use on, a channel is listed by
  // users.conversations.
  [[nodiscard]] SlackChannel* find(const std::string& id);
  [[nodiscard]] SlackChannel& at(const std::string& id);  // REQUIRES that the channel exists.
  [[nodiscard]] const SlackChannel* named(std::string_view name) const;
  [[nodiscard]] const std::map<std::string, SlackChannel>& all() const { return channels_; }
  // The old id no longer exists afterwards.
  void change_id(const std::string& id, const std::string& new_id);
  void erase(const std::string& id);

  // Returns Slack's error code if the bot cannot read the channel, or write to it. Empty otherwise.
  [[nodiscard]] std::string_view access_error(const std::string& id, bool writes);

  // Answers users.conversations and conversations.create, .info, .invite, .join, .members and
  // .open. All act as the bot. Returns nothing for another method.
  [[nodiscard]] std::optional<nlohmann::json> call(std::string_view method,
                                                   const nlohmann::json& arguments);

  [[nodiscard]] static std::string direct_channel(const std::string& user) { return "D" + user; }

 private:
  [[nodiscard]] nlohmann::json create(const nlohmann::json& arguments);
  [[nodiscard]] nlohmann::json join(SlackChannel& channel) const;
  [[nodiscard]] nlohmann::json invite(SlackChannel& channel, const nlohmann::json& arguments);
  [[nodiscard]] nlohmann::json open(const nlohmann::json& arguments);
  [[nodiscard]] nlohmann::json list(const nlohmann::json& arguments) const;
  [[nodiscard]] nlohmann::json members(const SlackChannel& channel,
                                       const nlohmann::json& arguments) const;
  [[nodiscard]] nlohmann::json describe(const SlackChannel& channel) const;

  const SlackSetup& setup_;
  const Users& users_;
  std::map<std::string, SlackChannel> channels_;
  std::set<std::string> former_ids_;
  std::uint64_t created_ = 0;
};

}  // namespace slack::fake
