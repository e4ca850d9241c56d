// Short plans for cases that random plans rarely reach.
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "simulation/run/run.h"
#include "slack/workspace/outbound/web_api.h"

namespace simulation {
namespace {

// In some seeds, `a` replies while it still relays b's copy to a peer that has stored its own.
TEST(RareCase, AReplyNeedNotWaitForARelayedDuplicate) {
  Plan plan = parse_plan(R"plan(
options nodes=5 mesh_max=2 delay_mean_us=7000 length_us=50000000 slack_calls=0
0:45.000000 command user=U1 channel=C1 to=a doubles=b text=add job 1 of C1
)plan")
                  .value();
  Coverage coverage;
  for (plan.options.seed = 1; plan.options.seed <= 24; ++plan.options.seed) {
    const Report report = run(plan, {});
    EXPECT_EQ(report.failure.value_or(Failure{}).detail, "") << "seed " << report.seed;
    coverage.add(report.coverage);
  }
  EXPECT_GT(coverage.count(Check::kEarlyReplyIsReplicated).ran, 0U);
}

std::vector<Time> lookups_of_joiner;

Workloads watch_lookups_of_joiner(const WorkloadContext& context) {
  context.cluster.api().observe([](const ExecutedCall& sent) {
    if (letter_of(sent.from) == 'c' && sent.call.method == slack::kChannelInfo)
      lookups_of_joiner.push_back(sent.sent);
  });
  return {};
}

// Each assignment needs a lookup of its channel. The first owner spends the whole burst on them.
TEST(RareCase, APeerThatHasJustJoinedSpendsNoBurstOfSlackCalls) {
  Plan plan = parse_plan(R"plan(
options nodes=3 members=2 channels=60 length_us=20000000
0:02.000000 order invite about=t1 token= to=a
0:10.000000 order join about=c token=t1 to=a
)plan")
                  .value();
  for (std::uint64_t i = 1; i <= plan.options.channels; ++i) {
    const std::string number = std::to_string(i);
    plan.commands.push_back({3s,
                             i,
                             "U1",
                             'C' + number,
                             crdt::concat("add job ", number, " of C", number, " <@U2>"),
                             {Delivery{}},
                             {}});
  }
  lookups_of_joiner.clear();
  // The seed decides whether the new peer becomes the owner.
  for (; lookups_of_joiner.empty() && plan.options.seed <= 30; ++plan.options.seed)
    ASSERT_EQ(run(plan, {}, watch_lookups_of_joiner).failure.value_or(Failure{}).detail, "");
  ASSERT_GT(lookups_of_joiner.size(), 10U);
  // Slack grants 50 lookups a minute.
  EXPECT_GE(lookups_of_joiner[10], plan.operator_steps.back().at + 12s);
}

}  // namespace
}  // namespace simulation
