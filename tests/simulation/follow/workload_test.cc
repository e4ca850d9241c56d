#include "simulation/follow/workload.h"

#include <gtest/gtest.h>

#include "simulation/plan/plan.h"

namespace {

using namespace simulation;

// Runs the workload without faults. `sabotage` is called every second.
std::optional<Check> violated_by(const std::function<void(slack::fake::Bucket&)>& sabotage) {
  Plan plan = parse_plan("options nodes=1 personas=1 length_us=120000000\n").value();
  while (!FollowWorkload::runs_in(plan.options)) ++plan.options.seed;
  Scheduler scheduler;
  Trace trace;
  Coverage coverage;
  Cluster cluster(plan.options, scheduler, trace, coverage);
  FollowWorkload workload(plan.options, cluster, scheduler, coverage);
  const auto pass = [&](Duration time) {
    for (const Time until = scheduler.now() + time; scheduler.now() < until;) {
      sabotage(cluster.api().bucket());
      const Time next = scheduler.now() + 1s;
      while (scheduler.step(next)) continue;
    }
  };
  workload.schedule();
  pass(plan.options.length);
  if (const auto failure = workload.check_peer(0)) return failure->check;
  const auto failure = workload.audit(pass, {});
  EXPECT_GT(coverage.count(Check::kPairsEqualFollowedFile).ran, 0U);
  EXPECT_EQ(coverage.count(Check::kPairsEqualFollowedFile).excused, 0U);
  return check_of(failure);
}

TEST(FollowAudit, FindsPairsThatDifferFromTheFileOrComeFromABrokenOne) {
  EXPECT_EQ(violated_by([](auto&) {}), std::nullopt);
  EXPECT_EQ(violated_by([](auto& bucket) { bucket.may_list = false; }),
            Check::kPairsEqualFollowedFile);
  EXPECT_EQ(violated_by([](auto& bucket) {
              bucket.objects["users.json"] =
                  R"({"UF1": {"house": {"name": "from-a-broken-file"}}})";
            }),
            Check::kBrokenFileChangesNothing);
}

}  // namespace
