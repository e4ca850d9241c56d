// The simulator's paging workload finds each injected bug of alerts and paging. This program has
// its own copy of those features and of slack/work, in which a bug can be enabled.
#ifndef MUSTER_PLANTED  // Lint does not define it.
#define MUSTER_PLANTED
#endif

#include <gtest/gtest.h>

#include <algorithm>
#include <ostream>

#include "simulation/cli/worker.h"
#include "simulation/plan/injected_bugs.h"
#include "simulation/run/run.h"

namespace simulation {
namespace {

struct BugAndCheck {
  std::string name;
  std::string property;
};

std::ostream& operator<<(std::ostream& out, const BugAndCheck& bug) { return out << bug.name; }

class PagingBug : public testing::TestWithParam<BugAndCheck> {};

TEST_P(PagingBug, IsFoundWithinTenSeeds) {
  const InjectedBug* bug = find_injected_bug(GetParam().name);
  ASSERT_NE(bug, nullptr);
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    WorkerRequest request;
    request.options = bug->scenario.applied_to(
        {.seed = seed, .length = 2min, .faults = *parse_faults("default")});
    const Plan plan = request.make_plan().value();
    crdt::injected_bug = bug->bug;
    const std::optional<Failure> failure = run(plan, {}).failure;
    crdt::injected_bug.reset();
    if (!failure || failure->property != GetParam().property) continue;
    RecordProperty("seed", std::to_string(seed));
    EXPECT_EQ(run(plan, {}).failure.value_or(Failure{}).detail, "") << "seed " << seed;
    return;
  }
  FAIL() << "no seed failed the check \"" << GetParam().property << '"';
}

INSTANTIATE_TEST_SUITE_P(
    Injected, PagingBug,
    testing::Values(
        BugAndCheck{"failed-page-counts-as-sent", "a page that is due is sent"},
        BugAndCheck{"page-sent-after-acknowledgement",
                    "no peer pages after it knows of the acknowledgement"},
        BugAndCheck{"standby-sends-at-once", "without faults, a page is sent once"},
        BugAndCheck{"maintenance-holds-first-step-only",
                    "no peer pages during a window that it knows"},
        BugAndCheck{"held-page-never-released", "an alert that outlasts its window is paged"},
        BugAndCheck{"repeat-lost-to-resolution", "an accepted alert fires until it is resolved"},
        BugAndCheck{"heartbeat-alerts-once", "a heartbeat that stops raises an alert"}),
    [](const auto& info) {
      std::string name = info.param.name;
      std::ranges::replace(name, '-', '_');
      return name;
    });

}  // namespace
}  // namespace simulation
