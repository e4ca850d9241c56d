// GET /audit, and how the admin API's handlers add to the audit log. See docs/guides/monitor.md.
#pragma once

#include <cstdint>

#include "node/admin/api.h"

namespace node {

// Like AdminContext::apply, but the change includes its audit entry.
[[nodiscard]] crdt::Result<std::uint64_t> apply_audited(AdminContext& context,
                                                        const AdminRequest& request,
                                                        crdt::Change change,
                                                        const slack::AuditEvent& event);

// Records a change that is stored by other means in the same transaction. Returns the entry's log
// row. REQUIRES context.peer.
std::uint64_t record_audit(AdminContext& context, const AdminRequest& request,
                           const slack::AuditEvent& event);

void serve_audit(AdminContext& context, const AdminRequest& request);

}  // namespace node
