// The rules for purging expired records. See crdt/repository/retention_cutoff.h.
//
// 1. One peer, the owner, advances the cutoff in steps. The target is the current time minus the
//    longest RetentionConfig::keep of any peer, or the cluster's retention if that is longer. An
//    owner that cannot read the cluster's purges nothing.
// 2. The owner first checks that every peer in the roster is linked and has what all others had. An
//    absent peer blocks the purge until it returns or an operator removes it, so no record is
//    purged before every peer has received it.
// 3. The current time is Slack's (node/state/vitals.h) if a recent request showed it. Otherwise it
//    follows the peer's clock, but by at most two days for each day that the peer has run.
// 4. A peer refuses a cutoff that is less than an hour old, and closes the link that sent it.
// 5. Tasks, grants and the roster never expire.
// 6. If a returning peer brings more data for a channel that an operator has purged
//    (node/admin/forget.h), the channel's owner purges it again.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "crdt/base/instant.h"
#include "node/state/vitals.h"

namespace node {

// Slack retries requests for up to an hour. The other 24 keep the last day's replies available.
inline constexpr std::chrono::hours kRetentionMin{25};

// Returns Slack's current time, or nothing if no recent request showed it.
[[nodiscard]] std::optional<crdt::WallTime> slack_time(const SlackClock& clock,
                                                       const crdt::Now& now);

// "2026-01-31", in UTC.
[[nodiscard]] std::string date_text(crdt::WallTime time);

}  // namespace node
