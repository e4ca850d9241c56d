// Finds the firings that a release up to 0.4.0 has left silent, although they would page now.
// routing_of() makes them stale, so that an upgrade wakes nobody and no rule knows of a release.
#pragma once

#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/routing.h"

namespace slack::alerts {

// `routing` is what the present configuration gives the alert. REQUIRES a listing.
[[nodiscard]] bool has_stored_silence(const AlertRecord& record, const Routing& routing,
                                      const AlertConfig& config);

}  // namespace slack::alerts
