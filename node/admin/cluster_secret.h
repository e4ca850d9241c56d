// POST /keys/cluster-secret, which rotates the cluster secret. See docs/design/security.md.
#pragma once

#include "node/admin/api.h"

namespace node {

void serve_rotate_cluster_secret(AdminContext& context, const AdminRequest& request);

}  // namespace node
