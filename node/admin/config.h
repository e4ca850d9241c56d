// The routes that list, read, set and delete shared keys. See docs/reference/http-api.md.
//
// `if_version` is compared in the transaction that writes, but only with this peer's state. Two
// sides of a partition can both succeed, and the key then shows a conflict until it is set again.
#pragma once

#include "node/admin/config_key.h"

namespace node {

// The documents that one page of a list reads, deleted ones included. At most 3 MiB of values.
inline constexpr std::size_t kConfigPageKeys = 200;

void serve_config_list(AdminContext& context, const AdminRequest& request);
void serve_config_get(AdminContext& context, const AdminRequest& request);
void serve_config_put(AdminContext& context, const AdminRequest& request);
void serve_config_delete(AdminContext& context, const AdminRequest& request);

}  // namespace node
