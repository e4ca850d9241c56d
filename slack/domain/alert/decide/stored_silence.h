// Keeps a firing from paging those whom an earlier release did not page for it, so that an upgrade
// wakes nobody and no rule knows of a release.
#pragma once

#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/routing.h"

namespace slack::alerts {

// `routing` is what the present configuration gives the alert. REQUIRES a listing.
void keep_stored_silence(const AlertRecord& record, const AlertConfig& config, Routing& routing);

}  // namespace slack::alerts
