// Reverts a request from its events. A field that has changed again since is left alone.
#pragma once

#include <chrono>

#include "slack/domain/incident/change/draft.h"

namespace slack::incident {

// How far back `undo` looks. An Undo button has no such limit.
inline constexpr std::chrono::hours kUndoWindow{24};

// Reverts the sender's latest request that has not been undone. Repeating it goes further back.
void undo_latest(Draft& draft);
void undo_request(Draft& draft, const UndoRequest& undo);

// Returns the user's latest change up to `now` that has not been undone, or nullptr.
[[nodiscard]] const Activity* latest_reversible(const History& history, const std::string& user,
                                                crdt::WallTime now);

}  // namespace slack::incident
