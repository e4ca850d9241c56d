// Permanently removes an incident's content from its document.
//
// Purging a task removes its existence marker and all its fields. A concurrent write to it stays
// invisible until the next purge. The highest task number stays, so that no number comes to mean
// another task.
#pragma once

#include <cstddef>
#include <optional>

#include "crdt/base/instant.h"
#include "crdt/document/edit.h"

namespace slack::incident {

// Removes the tasks that were added before `before`, and the incident's fields and messages that
// were written before it. Returns the number of tasks removed.
std::size_t purge_incident(crdt::Edit& edit, crdt::WallTime before);

// Returns the time of the newest content that purge_incident() could remove.
[[nodiscard]] std::optional<crdt::WallTime> newest_content(const crdt::Document& document);

}  // namespace slack::incident
