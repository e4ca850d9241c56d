// Slack messages that an incident refers to.
//
//   m/<ts>/pinned   a flag: the message is on the timeline
//   m/<ts>/content  a MessageContent
//   m/<ts>/task     present while the message is being fetched to become a task
//
// The text is in the document and not in an event, so that deleting the message erases it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "crdt/document/edit.h"
#include "slack/domain/incident/model/field.h"

namespace slack::incident {

struct MessageContent {
  std::string author{};
  std::string text{};  // Markup.
  std::string thread_ts{};
  crdt::WallTime edited{};  // The epoch for the original text.
  bool deleted = false;
  std::string app{};  // Markup: the name of the app that posted it.

  static auto fields(auto& self) {
    return std::tie(self.author, self.text, self.thread_ts, self.edited, self.deleted, self.app);
  }
};

struct TrackedMessage {
  std::string ts;
  bool pinned = false;
  std::optional<MessageContent> content;  // Absent until it has been fetched.
  std::string task_for;                   // The user who asked to make it a task.
};

// Returns the time in a message's ts, or the epoch if it is invalid.
[[nodiscard]] crdt::WallTime time_of_ts(std::string_view ts);

[[nodiscard]] std::string task_request_path(std::string_view ts);
[[nodiscard]] bool is_tracked(const crdt::Document& document, std::string_view ts);
[[nodiscard]] std::vector<TrackedMessage> read_messages(const crdt::Document& document);

// Writes the content and returns true, unless a deletion or an equally new version is stored.
bool store_content(crdt::Edit& edit, std::string_view ts, const MessageContent& content);

}  // namespace slack::incident
