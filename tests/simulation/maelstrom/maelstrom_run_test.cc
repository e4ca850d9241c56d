// The test runner must be deterministic and must detect failures.
#include "tests/simulation/maelstrom/maelstrom_run.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdio>

#include "tests/simulation/maelstrom/verdicts.h"
#include "tests/support/case_count.h"

namespace {

using namespace tests::maelstrom;
using namespace std::chrono_literals;

RunOptions split_run(const std::string& workload) {
  RunOptions options;
  options.workload = workload;
  options.latency = {10ms, Distribution::kExponential};
  options.partition_interval = 2s;
  return options;
}

TEST(MaelstromRun, IsDeterministic) {
  const RunResult first = run(split_run("g-set"));
  const RunResult second = run(split_run("g-set"));
  EXPECT_EQ(first.messages, second.messages);
  EXPECT_EQ(first.notices, second.notices);
  ASSERT_EQ(first.history.size(), second.history.size());
  for (std::size_t i = 0; i < first.history.size(); ++i) {
    EXPECT_EQ(first.history[i].completed_at, second.history[i].completed_at);
    EXPECT_EQ(first.history[i].elements, second.history[i].elements);
  }
}

TEST(MaelstromRun, NodesThatStayPartitionedFailTheChecks) {
  RunOptions options = split_run("g-set");
  options.heals = false;
  std::size_t lost = 0;
  std::size_t wrong = 0;
  const std::uint64_t seeds = tests::case_count(3, 10);
  for (options.seed = 1; options.seed <= seeds; ++options.seed) {
    options.workload = "g-set";
    lost += set_full(run(options).history).lost.size();
    options.workload = "pn-counter";
    wrong += counter_fault(run(options).history) ? 1 : 0;
  }
  EXPECT_GT(lost, 0u);
  EXPECT_GT(wrong, seeds / 2);
}

// The first nodes dial the later ones before those have had their init.
TEST(MaelstromRun, NodesInitializedInTurnSendFewMessagesAndLoseNothing) {
  RunOptions options;
  options.latency.mean = 10ms;
  const double together = run(options).messages_per_operation();
  options.init_in_turn = true;
  const RunResult result = run(options);
  std::printf("%.2f messages per operation; %.2f if the nodes are initialized together\n",
              result.messages_per_operation(), together);
  EXPECT_TRUE(result.initialised_in.has_value());
  EXPECT_LT(result.messages_per_operation(), 5);
  EXPECT_THAT(set_full(result.history).lost, testing::IsEmpty());
  EXPECT_EQ(availability_fault(result.history).value_or(""), "");
}

TEST(MaelstromRun, AWorkloadThatTheNodesRefuseIsNoSuccess) {
  RunOptions options;
  options.workload = "lin-kv";
  const RunResult result = run(options);
  for (const Operation& operation : result.history) {
    EXPECT_EQ(operation.outcome, Outcome::kFail) << operation.f;
  }
  EXPECT_TRUE(availability_fault(result.history));
}

}  // namespace
