// Chooses whom a page's next step notifies.
//
// A step rings a place, and not a name. This is rule 3 of docs/reference/alert-life.md.
#pragma once

#include <functional>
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

// Returns those who have a place in a step that has begun, and whom the page has not tried.
[[nodiscard]] std::set<std::string> newcomers_of(const Page& page, const Policy& policy,
                                                 OnCallSetup& setup, crdt::WallTime time);
// The same, with the next in turn after someone who could not be reached.
[[nodiscard]] std::set<std::string> untried_people(const Page& page, const Policy& policy,
                                                   OnCallSetup& setup, crdt::WallTime time);
// Returns them and the people of the policy's next step. `later` are the steps that follow in the
// chain. REQUIRES such a step.
[[nodiscard]] std::set<std::string> people_of_next_step(
    const Page& page, const Policy& policy, const std::function<std::vector<PolicyStep>()>& later,
    OnCallSetup& setup, crdt::WallTime time);
// Whether someone else has taken the place for which the page has notified the user.
[[nodiscard]] bool is_relieved(const Page& page, const Policy& policy, const std::string& user,
                               OnCallSetup& setup);

// Names the step's people who are away and not among `chosen`, as in "<@U1> is away". May be empty.
[[nodiscard]] std::string who_is_away(const PolicyStep& step, const std::set<std::string>& chosen,
                                      OnCallSetup& setup, crdt::WallTime time);
// Says why the step with this index notifies nobody.
[[nodiscard]] std::string why_step_is_empty(const Policy& policy, std::size_t index,
                                            OnCallSetup& setup, crdt::WallTime time);

}  // namespace slack::paging
