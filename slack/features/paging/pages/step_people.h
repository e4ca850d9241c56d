// Chooses whom a page's next step notifies.
//
// A handoff, an edit or a refused address can leave an earlier step with someone whom the page has
// not tried. They join the next step, so that nobody who comes later is notified any later.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/pages/page_store.h"

namespace slack::paging {

// Returns the contacts that can wake the user. A direct message counts only without any other.
[[nodiscard]] std::vector<Recipient> waking_contacts(const Page& page, const std::string& user,
                                                     OnCallSetup& setup);
// Returns when the last of those counts as failed, if all have failed for that many steps.
[[nodiscard]] std::optional<crdt::WallTime> people_failed_at(const Page& page,
                                                             const std::set<std::string>& people,
                                                             std::size_t steps, OnCallSetup& setup);

// Returns those of the earlier steps whom the page has not tried.
[[nodiscard]] std::set<std::string> untried_people(const Page& page, const Policy& policy,
                                                   OnCallSetup& setup, crdt::WallTime time);
// Returns them and the people of the policy's next step. REQUIRES such a step.
[[nodiscard]] std::set<std::string> people_of_next_step(const Page& page, const Policy& policy,
                                                        OnCallSetup& setup, crdt::WallTime time);

// Names the step's people who are away and not among `chosen`, as in "<@U1> is away". May be empty.
[[nodiscard]] std::string who_is_away(const PolicyStep& step, const std::set<std::string>& chosen,
                                      OnCallSetup& setup, crdt::WallTime time);
// Says why the step with this index notifies nobody.
[[nodiscard]] std::string why_step_is_empty(const Policy& policy, std::size_t index,
                                            OnCallSetup& setup, crdt::WallTime time);

}  // namespace slack::paging
