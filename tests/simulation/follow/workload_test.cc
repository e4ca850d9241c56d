#include "simulation/follow/workload.h"

#include <gtest/gtest.h>

#include "simulation/plan/plan.h"

namespace {

using namespace simulation;

// Runs the workload without faults. `sabotage` is called every second.
std::string violated_by(const std::function<void(slack::fake::Bucket&)>& sabotage) {
  Plan plan = parse_plan("options nodes=1 personas=1 length_us=120000000\n").value();
  while (!FollowWorkload::runs_in(plan.options)) ++plan.options.seed;
  Scheduler scheduler;
  Trace trace;
  Coverage coverage;
  Cluster cluster(plan.options, scheduler, trace, coverage);
  FollowWorkload workload(plan.options, cluster, scheduler);
  const auto pass = [&](Duration time) {
    for (const Time until = scheduler.now() + time; scheduler.now() < until;) {
      sabotage(cluster.api().bucket());
      const Time next = scheduler.now() + 1s;
      while (scheduler.step(next)) continue;
    }
  };
  workload.schedule();
  pass(plan.options.length);
  if (const auto failure = workload.check_peer(0)) return failure->property;
  return workload.audit(pass, true).value_or(Failure{}).property;
}

TEST(FollowAudit, FindsPairsThatDifferFromTheFileOrComeFromABrokenOne) {
  EXPECT_EQ(violated_by([](auto&) {}), "");
  EXPECT_EQ(violated_by([](auto& bucket) { bucket.may_list = false; }),
            "after healing the pairs equal the followed file");
  EXPECT_EQ(violated_by([](auto& bucket) {
              bucket.objects["users.json"] =
                  R"({"UF1": {"house": {"name": "from-a-broken-file"}}})";
            }),
            "a broken users.json changes nothing");
}

}  // namespace
