// Click: what a button of the board says when somebody presses it.
//
// Shape    its value is the command that it stands for, "done 3"; the id of its block says which
//          task and which status people saw beside it: "<task id> <dot> <dot>...", a dot for each
//          leaf of the status, none where nobody had set one.
// Size     kDotsMax dots: more people than that who set one status at once make every click stale.
// Laws     a click changes nothing that it never showed: tests/slack/incident/model/click_test.cc.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/document/document.h"
#include "crdt/document/dot.h"
#include "slack/incident/grammar/command.h"

namespace slack::incident {

inline constexpr std::size_t kDotsMax = 4;

struct Seen {
  std::string task;               // Its id.
  std::vector<crdt::Dot> status;  // Of its leaves.

  bool operator==(const Seen&) const = default;
};

// What the task `id` shows now.
[[nodiscard]] Seen seen_in(const crdt::Document& document, std::string_view id);

[[nodiscard]] std::string encode(const Seen& seen);
[[nodiscard]] std::optional<Seen> decode_seen(std::string_view block_id);

enum class Sight {
  kCurrent,  // The status is the one that was shown.
  kStale,    // Somebody changed it since.
  kAhead,    // The board shows what this document does not hold yet.
};

[[nodiscard]] Sight judge(const crdt::Document& document, const Seen& seen);

// What a press means: `typed`, the parsed value, for the very task that it stood beside; or a
// question, where it would change a status that was not shown.
[[nodiscard]] Command as_pressed(Command typed, const Seen& seen, const crdt::Document& document);

}  // namespace slack::incident
