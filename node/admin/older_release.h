// Keeps a key from being replaced while a member could not follow.
#pragma once

#include "node/admin/api.h"

namespace node {

// Replies with 409 and returns true if a member's last known release is older than 0.6.0. Does the
// same if a member's release is unknown, unless the query has assume_upgraded=true.
// REQUIRES context.peer != nullptr.
[[nodiscard]] bool refuse_older_release(AdminContext& context, const AdminRequest& request);

}  // namespace node
