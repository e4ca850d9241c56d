// What the cluster has posted about alerts in one channel.
//
// The document alert_messages/<channel> has a PostedMessage at m/<id> for each message that can
// still change. It holds ids, but no text from alerts.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "crdt/document/edit.h"
#include "slack/domain/alert/model/record.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/alert_messages/scope.h"

namespace slack::alert_messages {

// A *topic* is what one message is about: an alert, a group, or all that have no message.
inline constexpr std::string_view kSummaryTopic = "summary";
// A message's buttons answer at most this many alerts, whose stamps must fit into a button.
inline constexpr std::size_t kMembersMax = 200;
inline constexpr std::size_t kStampBytes = 6;

struct PostedMessage {
  std::string id{};  // It is in the path, and in the message's metadata.
  std::string topic{};
  std::string ts{};  // Empty while it is unknown whether the message was posted.
  crdt::WallTime posted{};
  crdt::WallTime ended{};  // The epoch unless the message says that its alerts have ended.
  // For the summary: a topic without a message belongs to it if it began by this time.
  crdt::WallTime covers_until{};
  std::string shown{};  // The hash of the content. Empty if that is unknown.
  std::string call{};   // Names a call whose result is unknown. It may still reach Slack.
  std::vector<std::string> members{};  // The ids of its alerts, the firing ones first.

  static auto fields(auto& self) {
    return std::tie(self.topic, self.ts, self.posted, self.ended, self.covers_until, self.shown,
                    self.call, self.members);
  }

  [[nodiscard]] bool has_ended() const { return ended != crdt::WallTime(); }
};

[[nodiscard]] inline std::string ledger_key(std::string_view channel) {
  return documents::kAlertMessages.key(channel);
}

// Returns the messages in Slack's order, and then those without a `ts`.
[[nodiscard]] std::vector<PostedMessage> read_ledger(const crdt::Document& document);
void write_message(crdt::Edit& edit, const PostedMessage& message);
void remove_message(crdt::Edit& edit, const std::string& id);
// Whether nobody has written the message's entry since `call` was stored in it.
[[nodiscard]] bool is_only_call(const crdt::Document& document, const PostedMessage& message);

// Both REQUIRE the record's details.
[[nodiscard]] std::string topic_of(const alerts::AlertRecord& record, const std::string& service);
// Identifies one firing of an alert at one severity.
[[nodiscard]] std::string stamp_of(const alerts::AlertRecord& record, const std::string& severity);

}  // namespace slack::alert_messages
