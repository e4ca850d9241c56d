// The messages in the channels of the fake Slack, and the methods that read or change them.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/fake/channels/directory.h"
#include "slack/fake/core/payload_log.h"

namespace slack::fake {

struct SharedFile {
  std::string id;
  std::string name;
  std::string title;
  std::string bytes;

  bool operator==(const SharedFile&) const = default;
};

struct ChannelMessage {
  std::string ts;
  std::string user;  // The author: a person, or kBotUserId.
  std::string text;
  std::string blocks;    // A JSON array, or empty.
  std::string metadata;  // A JSON object, or empty.
  std::string seen_by;   // The only user who sees an ephemeral message.
  bool pinned = false;
  int edits = 0;
  std::string edited_ts{};
  std::string thread_ts{};  // The parent of a reply in a thread.
  std::string subtype{};
  std::map<std::string, std::set<std::string>> reactions{};  // Users by emoji name.
  std::vector<SharedFile> files{};
  std::string attachments{};  // A JSON array, or empty.

  bool operator==(const ChannelMessage&) const = default;
};

// Checks a message against Slack's limits. Returns the body of Slack's refusal, or null.
[[nodiscard]] nlohmann::json message_refusal(const nlohmann::json& message);

// Copies the text, blocks and metadata that `arguments` has. An empty array or object clears them.
void write_message(ChannelMessage& message, const nlohmann::json& arguments);

class Channels {
 public:
  using Json = nlohmann::json;

  struct Posted {
    crdt::WallTime at;
    std::string channel;
    std::string ts;
    std::string metadata;
  };

  Channels(const SlackSetup& setup, Directory& directory, EventQueue& events, PayloadLog& payloads)
      : setup_(setup), directory_(directory), events_(events), payloads_(payloads) {}

  // Answers chat.*, pins.*, reactions.*, conversations.history and conversations.replies.
  [[nodiscard]] Json call(crdt::WallTime now, const std::string& method, Json arguments);

  // Oldest first, including ephemeral messages and replies in threads.
  [[nodiscard]] const std::vector<ChannelMessage>& messages(std::string_view channel) const;
  // The ephemeral messages that the user sees in all channels, oldest first.
  [[nodiscard]] std::vector<ChannelMessage> ephemeral_messages(std::string_view user) const;
  // The channels that have ever had a message.
  [[nodiscard]] std::vector<std::string> ids() const;
  // Every message of chat.postMessage, including deleted ones.
  [[nodiscard]] const std::vector<Posted>& posted() const { return posted_; }

  // The rest is for other parts of the fake, and checks no permissions.

  // Assigns a ts. A thread_ts that names no message is dropped. The result is valid until the
  // channel's next change.
  ChannelMessage& append(crdt::WallTime now, const std::string& channel, ChannelMessage message);
  [[nodiscard]] ChannelMessage* find(std::string_view channel, std::string_view ts);
  void mark_edited(crdt::WallTime now, ChannelMessage& message);
  void remove(const std::string& channel, std::string_view ts);
  void move_all(const std::string& channel, const std::string& new_channel);
  // Queues pin_added or pin_removed, according to `message.pinned`.
  void report_pin(crdt::WallTime now, const std::string& channel, const ChannelMessage& message,
                  const std::string& user);
  // Queues `message` with the fields of `event`, if the bot is in the channel.
  void report_message(crdt::WallTime now, const std::string& channel, Json event);
  void report_reaction(crdt::WallTime now, const std::string& channel,
                       const ChannelMessage& message, const std::string& user,
                       const std::string& emoji, bool present);
  // Returns Slack's message object.
  [[nodiscard]] Json describe(const std::string& channel, const ChannelMessage& message) const;
  // Returns a ts that is greater than all earlier ones.
  [[nodiscard]] std::string next_ts(crdt::WallTime now);

 private:
  [[nodiscard]] Json post(crdt::WallTime now, const std::string& channel, const Json& arguments,
                          bool ephemeral);
  [[nodiscard]] Json change(crdt::WallTime now, const std::string& method,
                            const std::string& channel, const Json& arguments);
  [[nodiscard]] Json with_permalink(const std::string& channel,
                                    const ChannelMessage& message) const;

  const SlackSetup& setup_;
  Directory& directory_;
  EventQueue& events_;
  PayloadLog& payloads_;
  std::map<std::string, std::vector<ChannelMessage>, std::less<>> channels_;
  std::vector<Posted> posted_;
  std::int64_t last_ts_us_ = 0;
};

}  // namespace slack::fake
