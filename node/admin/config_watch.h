// GET /watch: streams the shared keys under a prefix, then their changes.
// See docs/reference/http-api.md.
#pragma once

#include "node/admin/api.h"

namespace node {

void serve_watch(AdminContext& context, const AdminRequest& request);

}  // namespace node
