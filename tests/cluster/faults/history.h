// The record of a fault run: each command with its attempts, their peers, times and replies.
//
// Commands are kept in the order of sending. Notes record when faults began and ended. Every
// command that changes something has a unique marker, so a task list shows whether it took effect.
// Times are microseconds since the history began, on this process's steady clock.
//
// Thread-safe, except that commands(), lost_to_later_edit() and text() require that the workload
// has stopped.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tests {

using Moment = std::chrono::microseconds;

struct Attempt {
  int peer = 0;
  Moment sent{};
  // Absent if no reply came. The command may have taken effect, or may still do so.
  std::optional<Moment> answered_at;
  std::string answer;  // The reply as text, or the reason why none came.
  bool acknowledged = false;
};

struct TypedCommand {
  enum class Kind { kAdd, kAssign, kReword, kList };

  Kind kind = Kind::kList;
  std::string room;  // The channel.
  std::string user;
  std::string text;  // The text after "/ir".
  std::string job;   // The task's name, which never changes. Empty for a list command.
  // Appears in a list once the command is applied: the task's name, an assignee or a new text.
  std::string marker;
  std::vector<Attempt> attempts;

  [[nodiscard]] bool acknowledged() const;
  [[nodiscard]] Moment first_sent() const { return attempts.front().sent; }

  // The latest time at which it can have taken effect. Absent if an attempt got no reply.
  [[nodiscard]] std::optional<Moment> done_by() const;
};

// One task of a list, with all values that the list shows for it.
struct ShownTask {
  std::string label;  // "3" or "3b"
  std::string text;

  [[nodiscard]] bool shows(std::string_view marker) const;
  bool operator==(const ShownTask&) const = default;
};

// Parses the tasks of a reply. A line about a conflict is joined to its task.
[[nodiscard]] std::vector<ShownTask> tasks_in(std::string_view answer);

// Each peer's final task lists, by peer and then by room.
using FinalLists = std::map<int, std::map<std::string, std::string>>;

class History {
 public:
  using Handle = std::size_t;

  Handle typed(TypedCommand command);
  std::size_t sent(Handle command, int peer);  // Returns the attempt's index.
  // Records the reply, or `failure` if `answer` is absent. Returns whether the reply acknowledges
  // the command.
  bool record_response(Handle command, std::size_t attempt,
                       const std::optional<std::string>& answer, const std::string& failure);
  // Records the peer that the balancer chose, as named in the response.
  void record_peer(Handle command, std::size_t attempt, int peer);
  void note(const std::string& what);

  [[nodiscard]] Moment now() const;
  [[nodiscard]] TypedCommand command(Handle command) const;
  [[nodiscard]] const std::vector<TypedCommand>& commands() const { return commands_; }
  // Whether the command is an edit whose reply says that a later, acknowledged edit was kept.
  [[nodiscard]] bool lost_to_later_edit(const TypedCommand& command) const;

  // Returns one line for each event about `about`, which is a room, a task's name or a marker.
  // Includes the room's lists and the notes. An empty `about` selects everything.
  [[nodiscard]] std::string text(std::string_view about) const;

 private:
  mutable std::mutex mutex_;
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
  std::vector<TypedCommand> commands_;
  std::vector<std::pair<Moment, std::string>> notes_;
};

// Returns one message per violation. Each begins with one of these kinds and a colon:
// - lost: an acknowledged change is missing, as is every change that could have replaced it.
// - twice: a task appears more than once.
// - strayed: a value appears on the wrong task.
// - came back: a text appears although an acknowledged edit replaced it.
// - forgotten: a peer does not show a change that it acknowledged or showed earlier.
// - unequal: the final lists of two peers differ.
[[nodiscard]] std::vector<std::string> find_violations(const std::vector<TypedCommand>& commands,
                                                       const FinalLists& at_the_end);

}  // namespace tests
