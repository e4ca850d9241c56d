// What a peer refuses while its store is an old copy (crdt/repository/catch_up_stage.h).
#pragma once

#include "node/admin/api.h"

namespace node {

// For a request that admits a peer or a person, replaces a key or purges data. Each depends on
// members and settings that the copy may have wrong. Returns whether it has refused.
[[nodiscard]] bool refuse_with_old_copy(AdminContext& context, const AdminRequest& request);

}  // namespace node
