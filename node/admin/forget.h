// POST /forget: purges data before its retention period ends. See
// crdt/repository/retention_cutoff.h.
#pragma once

#include "node/admin/api.h"

namespace node {

// The body is one of:
//
// - {"before": Unix seconds} purges older events and replies in all channels, and ended alerts.
// - {"channel": "<installation>/<channel>"} purges one channel's tasks, events and replies.
// - {"alert": id} purges one alert. See slack::alerts::is_purged_firing().
//
// A purge is one replicated change, so peers that are offline apply it when they return. The reply
// waits for the request's write concern.
void serve_forget(AdminContext& context, const AdminRequest& request);

}  // namespace node
