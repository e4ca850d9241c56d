// GET /events: replays the stored incident events, then streams new ones.
// See docs/reference/http-api.md.
#pragma once

#include "node/admin/api.h"

namespace node {

void serve_events(AdminContext& context, const AdminRequest& request);

}  // namespace node
