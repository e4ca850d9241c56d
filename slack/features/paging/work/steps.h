// Decides when a page's next step is due, and whom it notifies.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "slack/domain/oncall/maintenance.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/work/page_store.h"

namespace slack::paging {

// Returns the contacts of the people whom the page's steps have named.
[[nodiscard]] std::vector<Recipient> recipients_of(const Page& page, OnCallSetup& setup);

// A step ends early if it has reached nobody, unless it is a repetition.
[[nodiscard]] crdt::WallTime next_step_due(const Page& page, const Policy& policy,
                                           OnCallSetup& setup);

// Stores the next step as of `time`, or that there is none. `policy` has no steps if it is unknown.
void begin_next_step(Draft& draft, const Page& page, const Policy& policy, OnCallSetup& setup,
                     crdt::WallTime time);

// Starts a page like one that has been acknowledged.
void page_again(Draft& draft, const Page& page);

// Returns the time at which windows are evaluated for the page. It does not go back. Otherwise two
// peers with different clocks would hold and release the page's alerts in turns.
[[nodiscard]] crdt::WallTime maintenance_time(const Page& page, crdt::WallTime now);
// Returns a hold if the page has none, and windows cover all of its firing alerts.
[[nodiscard]] std::optional<PageHold> hold_due(const Page& page, const Maintenance& maintenance,
                                               crdt::WallTime now);
void hold_page(Draft& draft, const Page& page, const PageHold& hold);
// Moves some of a held page's firing alerts to a new page, which begins with the first step.
// `ended_windows` will not hold that page.
void release_alerts(Draft& draft, const Page& page, const std::set<std::string>& alerts,
                    const std::set<std::string>& ended_windows);

}  // namespace slack::paging
