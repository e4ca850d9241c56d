// POST /import: merges the documents and records of an export into this peer.
#pragma once

#include <cstddef>

#include "node/admin/api.h"

namespace node {

// A line of an export can be a whole document, which takes 12 MiB before it is escaped.
inline constexpr std::size_t kImportBodyBytesMax = 32 << 20;
// Bounds the memory for parsed lines. A real line has over 100 bytes, so a full body has fewer.
inline constexpr std::size_t kImportLinesMax = 350'000;

// The body is {"lines": [...]}; see node/state/export.h. Header and end lines change nothing. All
// lines are validated before any is merged. The body is parsed one line at a time.
void serve_import(AdminContext& context, const AdminRequest& request);

}  // namespace node
