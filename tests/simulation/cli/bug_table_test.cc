// Tests the table of injected bugs.
#include "simulation/cli/bug_table.h"

#include <gtest/gtest.h>

#include <set>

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
  row.failure = Failure{Check::kDotIsUnique, "", 1s};
  row.events_before = 40;
  row.shrunk.faults.resize(2);
  EXPECT_EQ(line_of(row), begin + "3 seeds | dot-is-unique | 40, 2 |");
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
  EXPECT_EQ(failure->check, Check::kWriteConcernIsTrue);
}

#else

TEST(BugTable, ThisBuildHasNoInjectedBugs) { EXPECT_FALSE(inject("canary")); }

#endif

}  // namespace
