// Derives from a board's record what remains to be done in Slack.
//
// Invariants:
// 1. An intent is durable before its post is sent, and nothing is posted while one is open.
// 2. Of several boards the oldest stays. Another is forgotten only once it is deleted or unpinned.
// 3. Steps are independent: one that keeps failing does not block the others.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "slack/workspace/chat/board/record.h"

namespace slack::chat {

// A refused step is retried for this long. The channel's next change starts it again.
inline constexpr std::chrono::days kRetryFor{7};

struct BoardStep {
  enum class Kind {
    kLookUp,      // Search the channel's history for the post with the intent `what`.
    kInvalidate,  // Redraw, because the unanswered update `what` may have overwritten a later one.
    kJoin,
    kPost,
    kDelete,  // For this and the following kinds, `what` is the board's ts.
    kUnpin,
    kDraw,
    kPin,
  };

  Kind kind = Kind::kPost;
  std::string what{};

  // The Web API method that the step calls or leads to.
  [[nodiscard]] std::string_view method() const;
  // Whether the step must wait until Slack can no longer execute the call `what`.
  [[nodiscard]] bool follows_lost_call() const {
    return kind == Kind::kLookUp || kind == Kind::kInvalidate;
  }

  bool operator==(const BoardStep&) const = default;
};

struct BoardGoal {
  std::uint64_t version = 0;  // Of the channel's document.
  bool partitioned = false;
  bool wants_board = true;  // Whether to post a board if the channel has none.
  crdt::WallTime now{};
  bool obsolete = false;    // The incident has been merged into another, which has its own board.
  bool no_channel = false;  // It has been deleted, or its address has not reached this peer.
};

// Returns the steps in order of preference. Call it again after each step.
[[nodiscard]] std::vector<BoardStep> pending_steps(const BoardRecord& record,
                                                   const BoardGoal& goal);

}  // namespace slack::chat
