// POST /apply: stores a file's models, playbooks and settings as one change.
#pragma once

#include "node/admin/api.h"

namespace node {

void serve_apply(AdminContext& context, const AdminRequest& request);

}  // namespace node
