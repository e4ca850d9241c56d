// Simulated partitions for the quick tests, which build none of the features' workloads.
#include <gtest/gtest.h>

#include "simulation/run/run.h"

namespace {

using namespace simulation;

TEST(SimulatedPartition, LosesNoAcknowledgedCommand) {
  for (const std::uint64_t seed : {1, 2}) {
    Options options;
    options.seed = seed;
    options.nodes = 3;
    options.length = 1min;
    options.faults = *parse_faults("partition,crash");
    Plan plan = draw_plan(draw_options(options, false));
    plan.faults = {{FaultKind::kPartition, 10s, 30s, {0}}, {FaultKind::kCrash, 20s, 5s, {1}}};

    const Report report = run(plan, {}, [](const WorkloadContext&) { return Workloads{}; });
    ASSERT_FALSE(report.failure) << "seed " << seed << ": " << report.failure->detail;
    EXPECT_GT(report.acknowledged, 0U);
  }
}

}  // namespace
