// Decides whether a step ends before its wait is over, because its people cannot be reached.
//
// An escalation is one chain: each step, and then the fallback. It waits for nobody whose contacts
// have all failed or are capped, as long as someone further on can be reached.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/pages/page_store.h"

namespace slack::paging {

// Returns the steps that follow the page's latest one. Of repetitions, it has at most one round.
[[nodiscard]] std::vector<PolicyStep> remaining_steps(const Page& page, const Policy& policy);
// Returns those of the page that follows when this one runs out.
[[nodiscard]] std::vector<PolicyStep> fallback_steps(const Home& home, const Page& page,
                                                     OnCallSetup& setup);

// Returns the people whom the page has skipped because they are away, if nobody else in its chain
// can be reached.
[[nodiscard]] std::set<std::string> last_resort(const Home& home, const Page& page,
                                                const Policy& policy, OnCallSetup& setup);

struct EarlyEnd {
  crdt::WallTime at;
  bool ends_page = false;  // None of its remaining steps has anyone who can be reached.
};

// REQUIRES a page with a step.
[[nodiscard]] std::optional<EarlyEnd> early_end_of(const Home& home, const Page& page,
                                                   const Policy& policy, OnCallSetup& setup);

}  // namespace slack::paging
