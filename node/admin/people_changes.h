// What is stored in the same transaction as a change of entries: the end of people's sign-ins and
// contacts, and the shifts that have passed.
#pragma once

#include <string>
#include <vector>

#include "node/admin/api.h"
#include "node/admin/apply_plan.h"

namespace node {

// Call it before the changes are stored.
[[nodiscard]] crdt::Result<std::vector<crdt::DocumentDelta>> accompanying_deltas(
    AdminContext& context, const AdminRequest& request, const std::string& author,
    const std::vector<PlannedChange>& changes);

// Returns the entries whose Slack account the changes give to another entry.
[[nodiscard]] std::vector<slack::changes::Rename> people_moved_by(
    AdminContext& context, const std::vector<PlannedChange>& changes);

}  // namespace node
