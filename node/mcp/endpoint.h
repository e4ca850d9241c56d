// POST /api/v1/mcp: the Model Context Protocol over HTTP. It keeps no session, so any peer can
// answer any request. See docs/guides/agents.md.
#pragma once

#include <cstddef>

#include "node/admin/api.h"

namespace node::mcp {

inline constexpr std::size_t kMessageBytesMax = 64 << 10;

void serve(AdminContext& context, const AdminRequest& request);

}  // namespace node::mcp
