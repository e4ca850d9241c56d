// The broadcast profile of Gossip Glomers 3d and 3e: 25 nodes, 100 ms of latency, and 100 requests
// a second for 20 s, half of them reads. Figures are measured as Maelstrom measures them.
//
// One configuration meets both targets. Every change is pushed at once to every node, which takes
// 12 messages per operation, and all other traffic shares those frames. No node is a hub, and an
// acknowledged change has already left its node, so any node may die. The output has a line for
// each target.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdio>
#include <string>

#include "tests/simulation/maelstrom/maelstrom_run.h"
#include "tests/simulation/maelstrom/verdicts.h"
#include "tests/support/case_count.h"

namespace {

using namespace tests::maelstrom;
using namespace std::chrono_literals;
using testing::IsEmpty;

struct Bar {
  const char* name;
  double messages_max;  // Per operation. All three limits are exclusive.
  Duration median_max;
  Duration latency_max;
};

constexpr Bar kBarA{"A (3d)", 24, 400ms, 600ms};
constexpr Bar kBarB{"B (3e)", 15, 1s, 2s};

// An equal share among 25 nodes is 4%. Requests are assigned at random, so shares vary.
constexpr double kShareMax = 0.06;

RunOptions profile() {
  RunOptions options;
  options.nodes = 25;
  options.rate = 100;
  options.latency.mean = 100ms;
  return options;
}

double milliseconds(Duration duration) { return static_cast<double>(duration.count()) / 1'000; }

double share_of_busiest(const RunResult& result) {
  const auto most = *std::max_element(result.by_node.begin(), result.by_node.end());
  return static_cast<double>(most) / static_cast<double>(result.messages);
}

void print(const std::string& name, const RunResult& result, const SetVerdict& verdict) {
  std::printf(
      "%-32s %5.2f messages per operation, stable after %3.0f ms (median) %4.0f ms (max), lost "
      "%zu, duplicates %zu, busiest node sends %.1f %%\n",
      name.c_str(), result.messages_per_operation(), milliseconds(verdict.latency(0.5)),
      milliseconds(verdict.latency(1)), verdict.lost.size(), verdict.duplicates.size(),
      100 * share_of_busiest(result));
}

void expect_within(const Bar& bar, const RunResult& result, const SetVerdict& verdict) {
  EXPECT_LT(result.messages_per_operation(), bar.messages_max) << bar.name;
  EXPECT_LT(verdict.latency(0.5), bar.median_max) << bar.name;
  EXPECT_LT(verdict.latency(1), bar.latency_max) << bar.name;
}

void expect_sound(const RunResult& result, const SetVerdict& verdict) {
  EXPECT_TRUE(result.initialised_in.has_value());
  EXPECT_THAT(verdict.lost, IsEmpty());
  EXPECT_THAT(verdict.duplicates, IsEmpty());
  EXPECT_THAT(verdict.unexpected, IsEmpty());
}

TEST(MaelstromBroadcastProfile, IsMetWithoutAHub) {
  const RunResult result = run(profile());
  const SetVerdict verdict = set_full(result.history);
  expect_sound(result, verdict);
  for (const Bar& bar : {kBarA, kBarB}) {
    print(std::string("profile ") + bar.name, result, verdict);
    expect_within(bar, result, verdict);
  }
  EXPECT_EQ(availability_fault(result.history).value_or(""), "");
  EXPECT_LT(share_of_busiest(result), kShareMax);
}

// Each case covers five nodes in a full run and one node otherwise.
class MaelstromBroadcastProfileWithout : public testing::TestWithParam<std::size_t> {};

TEST_P(MaelstromBroadcastProfileWithout, ANodeThatDiesHalfWayIsMetAndLosesNothing) {
  for (std::size_t node = GetParam(); node < profile().nodes; node += tests::case_count(25, 5)) {
    SCOPED_TRACE("node " + std::to_string(node));
    RunOptions options = profile();
    options.kill = node;
    const RunResult result = run(options);
    const SetVerdict verdict = set_full(result.history);
    print("profile, n" + std::to_string(node) + " dies", result, verdict);
    expect_sound(result, verdict);
    expect_within(kBarA, result, verdict);
    expect_within(kBarB, result, verdict);
  }
}

INSTANTIATE_TEST_SUITE_P(Nodes, MaelstromBroadcastProfileWithout,
                         testing::Range<std::size_t>(0, 5));

TEST(MaelstromBroadcastProfile, LosesNothingUnderPartitions) {
  for (std::uint64_t seed = 1; seed <= tests::case_count(1u, 4u); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    RunOptions options = profile();
    options.seed = seed;
    options.partition_interval = 3s;
    const RunResult result = run(options);
    const SetVerdict verdict = set_full(result.history);
    print("profile, partitions, seed " + std::to_string(seed), result, verdict);
    expect_sound(result, verdict);
    EXPECT_THAT(verdict.never_read, IsEmpty());
    EXPECT_EQ(availability_fault(result.history).value_or(""), "");
  }
}

TEST(MaelstromBroadcastProfile, LosesNothingWhereMessagesOvertakeEachOther) {
  for (const Distribution distribution : {Distribution::kUniform, Distribution::kExponential}) {
    RunOptions options = profile();
    options.latency.distribution = distribution;
    const RunResult result = run(options);
    const SetVerdict verdict = set_full(result.history);
    print(distribution == Distribution::kUniform ? "profile, uniform" : "profile, exponential",
          result, verdict);
    expect_sound(result, verdict);
  }
}

}  // namespace
