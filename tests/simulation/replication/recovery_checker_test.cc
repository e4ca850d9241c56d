// The check that equal peers stop writing, on an idle cluster whose store the test writes to.
#include "simulation/replication/recovery_checker.h"

#include <gtest/gtest.h>

#include "simulation/check/bounds.h"

namespace simulation {
namespace {

class QuietStores : public testing::Test {
 protected:
  void pass(Duration time) {
    const Time until = scheduler.now() + time;
    while (scheduler.step(until)) {
    }
  }

  // Writes on one node in each of the first `periods` quiet periods. Returns the check that fails.
  std::optional<Check> check_with_writes(int periods) {
    pass(1min);
    recovery.converge();
    const Duration settled = kSettle + cluster.size() * kProbedEvery;
    for (int i = 0; i < periods; ++i) {
      scheduler.after(settled + i * kQuiet + kQuiet / 2, [this, i] {
        node::Store& store = cluster.machine(0).store();
        store.begin().put("mtest", std::to_string(i));
        EXPECT_TRUE(store.commit());
      });
    }
    recovery.check_quiescence();
    return verdict.failure() ? std::optional(verdict.failure()->check) : std::nullopt;
  }

  Plan plan = parse_plan("options nodes=2 length_us=60000000\n").value();
  Scheduler scheduler;
  Trace trace;
  Coverage coverage;
  Verdict verdict;
  Archive archive{scheduler, coverage, verdict, plan.options.retention};
  Cluster cluster{plan.options, scheduler, trace, coverage};
  LossTracker losses;
  AcknowledgementChecker acknowledgements{cluster, losses, scheduler, coverage, verdict};
  Nemesis nemesis{plan.options, cluster, scheduler, coverage, {}};
  RecoveryChecker recovery{{cluster, nemesis, losses, acknowledgements, archive, scheduler,
                            coverage, verdict, [this](Duration time) { pass(time); }}};
};

TEST_F(QuietStores, MayHaveThreeLateWrites) { EXPECT_EQ(check_with_writes(3), std::nullopt); }

TEST_F(QuietStores, FailAtTheFourthLateWrite) {
  EXPECT_EQ(check_with_writes(4), Check::kStoresAreQuiet);
}

TEST(WritingPeriods, CountShortWorkOnceAndEndlessWorkEveryPeriod) {
  WritingPeriods periods;
  for (Time at = 18s; at <= 22s; at += 1s) periods.note_write(at);
  EXPECT_EQ(periods.count, 1U);
  for (Time at = 23s; at <= 48s; at += 1s) periods.note_write(at);
  EXPECT_EQ(periods.count, 4U);
}

}  // namespace
}  // namespace simulation
