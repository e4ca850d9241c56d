// Translates what earlier releases have stored into the terms of the present rules, so that an
// upgrade wakes nobody. No other part of the decision knows about releases.
#pragma once

#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/routing.h"

namespace slack::alerts {

// Whether no page may follow this one.
[[nodiscard]] bool is_abandoned(const PageEntry& entry);
// Whether the alert's overruled closure mutes it without an end. REQUIRES such a closure.
[[nodiscard]] bool is_closed_for_good(const AlertRecord& record);
// Whether one of those two makes the alert unattended, although someone was paged or has closed it.
[[nodiscard]] bool was_abandoned(const AlertRecord& record);

// Whether an acknowledgement ends when its person leaves.
[[nodiscard]] bool heeds_departures(const AlertRecord& record);
// Whether a round that has run out goes on with whoever has come on call since.
[[nodiscard]] bool heeds_handoffs(const AlertRecord& record, const Progress& page);
// Whether its acknowledgements have no time from which they lapse.
[[nodiscard]] bool has_undated_acknowledgements(const AlertRecord& record);
// Whether the firing has paged nobody for lack of a route, and so counts as stale.
[[nodiscard]] bool was_left_unpaged(const AlertRecord& record, const Routing& routing,
                                    const AlertConfig& config);

}  // namespace slack::alerts
