// Tests the table of injected bugs. In a build with injected bugs, also checks that the bugs that
// are quick to find, starting with the canary, are still found.
#include "simulation/cli/bug_table.h"

#include <gtest/gtest.h>

#include <set>

#include "simulation/cli/worker.h"
#include "simulation/run/run.h"

namespace {

using namespace simulation;

TEST(BugTable, NamesAndDescribesEachBugOnce) {
  std::set<std::string_view> names;
  for (const InjectedBug& bug : injected_bugs()) {
    EXPECT_TRUE(names.insert(bug.name).second) << bug.name;
    EXPECT_FALSE(bug.description.empty()) << bug.name;
  }
}

TEST(BugTable, ReportsTheSeedsAndTheShrunkEventCount) {
  TableRow row;
  row.bug = &injected_bugs().front();
  row.seeds = 3;
  const std::string begin = "| delta-past-gap | crdt | ";
  EXPECT_EQ(line_of(row), begin + "not in 3 seeds |  | |");
  row.failure = Failure{"safety", "nothing is lost", "", 1s};
  row.events_before = 40;
  row.events_after = 2;
  EXPECT_EQ(line_of(row), begin + "3 seeds | nothing is lost | 40, 2 |");
}

TEST(BugTable, LooksForABugInItsScenarioAndNamesTheFlags) {
  TableRow row;
  row.bug = find_injected_bug("early-resolution-dropped");
  ASSERT_NE(row.bug, nullptr);
  row.seeds = 3;
  EXPECT_EQ(line_of(row),
            "| early-resolution-dropped | slack | not in 3 seeds (`--alerts 3`) |  | |");
  const Options options = row.bug->scenario.applied_to({.members = 3, .length = 2min});
  EXPECT_EQ(options, (Options{.length = 2min, .alerts = 3}));
  EXPECT_EQ(BugScenario{.minutes = 5}.applied_to(options).length, 5min);
  EXPECT_EQ(BugScenario{}.applied_to(options), options);
}

#ifdef MUSTER_PLANTED

class QuickBug : public testing::TestWithParam<const char*> {
 protected:
  ~QuickBug() override { static_cast<void>(inject("")); }
};

TEST_P(QuickBug, IsFoundWithinTenSeeds) {
  constexpr std::uint64_t kSeedsMax = 10;
  ASSERT_TRUE(inject(GetParam()));
  bool found = false;
  for (std::uint64_t seed = 1; seed <= kSeedsMax && !found; ++seed) {
    Options options;
    options.seed = seed;
    options.length = 2min;
    options.faults = *parse_faults("default");
    WorkerRequest request;
    request.options = find_injected_bug(GetParam())->scenario.applied_to(options);
    found = run(request.make_plan().value(), {}).failure.has_value();
  }
  EXPECT_TRUE(found) << "muster-sim --plant " << GetParam() << " --minutes 2 --seeds 1000";
}

TEST(InjectedBug, IsFoundByTheWriteConcernCheck) {
  const auto plan = parse_plan(
      "options seed=1 nodes=3 members=3 length_us=60000000 faults=none\n"
      "0:45.000000 fault pause for=0:01.000000 nodes=b\n"
      "0:45.100000 command user=U1 channel=C1 to=a text=add job\n"
      "0:45.200000 order export about=e1 token= to=a\n"
      "0:45.300000 order import about=e1 token= to=a\n");
  ASSERT_TRUE(plan) << plan.error().message;
  EXPECT_FALSE(run(*plan, {}).failure);
  ASSERT_TRUE(inject("held-on-faith"));
  const auto failure = run(*plan, {}).failure;
  static_cast<void>(inject(""));
  ASSERT_TRUE(failure);
  EXPECT_EQ(failure->property, "who is said to have a change has it");
}

INSTANTIATE_TEST_SUITE_P(Planted, QuickBug,
                         testing::Values("canary", "riak-dt-82", "only-winner-killed",
                                         "reply-does-not-wait", "letter-of-nobody",
                                         "mark-swept-early", "timeline-by-local-clock",
                                         "commit-without-sync"));

#else

TEST(BugTable, ThisBuildHasNoInjectedBugs) { EXPECT_FALSE(inject("canary")); }

#endif

}  // namespace
