// The simulator's load balancer, and its check of the preferred side.
#include "simulation/run/balancer_workload.h"

#include <gtest/gtest.h>

#include "simulation/run/run.h"

namespace simulation {
namespace {

Plan balanced_plan(const std::string& options, const std::string& side) {
  return parse_plan("options balancer=1 length_us=30s " + options +
                    "\n0:10.000000 fault partition for=0:15.000000 nodes=" + side + '\n')
      .value();
}

TEST(BalancedRun, UsesOneSideFiveSecondsAfterASilentPartition) {
  const MakeWorkloads watched = [](const WorkloadContext& context) {
    context.scheduler.at(15s, [&cluster = context.cluster] {
      std::set<NodeIndex> used;
      for (NodeIndex node = 0; node < cluster.size(); ++node)
        used.insert(cluster.placement().route(node));
      EXPECT_EQ(used.size(), 2U);
      EXPECT_FALSE(cluster.network().blocked(*used.begin(), *used.rbegin()));
    });
    return make_workloads(context);
  };
  for (const Plan& plan : {balanced_plan("nodes=3", "a"), balanced_plan("nodes=4", "a,c"),
                           balanced_plan("nodes=4", "a,b")}) {
    const Report report = run(plan, {}, watched);
    EXPECT_EQ(report.failure.value_or(Failure{}).detail, "");
    EXPECT_GT(report.coverage.count(Check::kLargerSideIsPreferred).ran, 100U);
  }
}

// The balancer is told of another partition than the one that happens.
TEST(BalancedRun, FailsIfTheWrongSideIsPreferred) {
  const MakeWorkloads misled = [](const WorkloadContext& real) {
    static const Plan kTold = balanced_plan("nodes=3", "b");
    return make_workloads({kTold, real.cluster, real.scheduler, real.coverage, real.verdict,
                           real.admin, real.oracle, real.fault_free, real.pass});
  };
  EXPECT_EQ(run(balanced_plan("nodes=3", "a"), {}, misled).failure.value_or(Failure{}).detail,
            "b is on the smaller side, and is preferred");
}

}  // namespace
}  // namespace simulation
