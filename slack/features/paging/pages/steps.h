// Decides when a page's next step is due and whom it notifies, and stores each change of a page.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "slack/domain/alert/decide/attention.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/pages/page_store.h"

namespace slack::paging {

// Returns the contacts of the people whom the page, or one that it continues, has named. Someone
// whose place has been taken has no delayed ones.
[[nodiscard]] std::vector<Recipient> recipients_of(const Page& page, OnCallSetup& setup);

// Returns the policy that the page names, or else its copy. It has no steps if there is neither.
[[nodiscard]] Policy policy_of(const Page& page, OnCallSetup& setup);

// See early_end.h for a step whose people cannot be reached.
[[nodiscard]] crdt::WallTime next_step_due(const Home& home, const Page& page, const Policy& policy,
                                           OnCallSetup& setup);

// Stores the next step as of `time`, or that there is none.
void begin_next_step(PageStore& store, const Home& incident, const Page& page, const Policy& policy,
                     OnCallSetup& setup, crdt::WallTime time);

// Whom each page must notify at once, because they have taken a place in a step that has begun.
using Newcomers = std::vector<std::pair<const Page*, std::set<std::string>>>;
// `pages` are those of one round, in the order of their start. Each person gets one of them.
[[nodiscard]] Newcomers newcomers_to(const std::vector<const Page*>& pages, OnCallSetup& setup);
void add_newcomers(PageStore& store, const Home& home, const Newcomers& newcomers,
                   OnCallSetup& setup);

// Returns the fields that `need` decides.
[[nodiscard]] PageStart start_for(const alerts::PageNeed& need, std::string text);
// Completes a page that the draft has started for `need`. It sets the flags that `need` has.
void prepare_page(Draft& draft, const std::string& page, PageAlerts alerts,
                  const alerts::PageNeed& need);
// Holds a page that this peer has just started, or else begins its steps up to one with people.
void begin_page(PageStore& store, const PageRef& ref, const std::optional<PageHold>& hold,
                OnCallSetup& setup);

void hold_page(Draft& draft, const Page& page, const PageHold& hold);

struct NextTurn {
  std::set<std::string> people;
  crdt::WallTime at;
};

// Returns who is paged next if nobody answers: in a later step, or through the fallback.
[[nodiscard]] std::optional<NextTurn> next_turn(const Home& home, const Page& page,
                                                OnCallSetup& setup);

}  // namespace slack::paging
