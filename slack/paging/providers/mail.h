// Writes a notification as an e-mail (RFC 5322).
#pragma once

#include "crdt/base/instant.h"
#include "slack/paging/providers/notification.h"

namespace slack::paging {

[[nodiscard]] HttpCall mail_call(const PagingSettings& settings, const Notification& notification,
                                 crdt::WallTime now);

}  // namespace slack::paging
