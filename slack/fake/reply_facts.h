// Turns the reply to a task command into typed facts, so that checkers need not match its text.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace slack::fake {

// What a reply means to the user who sent the command.
enum class ReplyKind {
  kChanged,    // The reply reports a change.
  kUnchanged,  // A list, a question, or nothing to change.
  kRefused,    // The user should try again, on another peer.
};

struct ReplyFacts {
  ReplyKind kind = ReplyKind::kUnchanged;
  std::optional<std::string> added_label;       // Of the first new task, such as "7b".
  std::optional<std::size_t> tasks_known;       // A list's total of the channel's tasks.
  std::optional<std::uint32_t> unknown_number;  // No task has this number, which has no suffix.
  // Two changes were requested in one second. The rest of the body, starting with the kept value.
  std::optional<std::string> tie_winner;
  bool asks_which_task = false;    // Several tasks have the number.
  bool already_set = false;        // A field had the requested value.
  bool conflict_resolved = false;  // The change replaced several values.
  bool partitioned = false;        // The reply warns that some peers are unreachable.
  bool read_only = false;          // The peer refused because it cannot store changes.
};

// `body` is the JSON body of a response with status 200.
[[nodiscard]] ReplyFacts read_reply(std::string_view body);

}  // namespace slack::fake
