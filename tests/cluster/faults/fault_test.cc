// Checks these invariants on real processes under every fault that a test can inject:
// 1. An acknowledged change is never lost, unless a change that saw it replaced it.
// 2. No change is applied twice.
// 3. A peer keeps showing a change that it has shown once.
// 4. All peers converge after the faults end.
//
// Each kind of fault runs alone for a few seconds on three peers. Then all run together on five.
// - MUSTER_CLUSTER_SEED repeats a run's faults and commands, but not their interleaving.
// - MUSTER_CLUSTER_SECONDS sets the length of the combined run. Use 600 or more for a soak test.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>

#include "tests/cluster/faults/fault_run.h"
#include "tests/support/case_count.h"
#include "tests/support/places.h"

namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;
using testing::Contains;
using testing::StartsWith;
using tests::Fault;
using tests::FaultKind;
using tests::FaultRun;

struct Named {
  const char* name;
  FaultKind kind;
};

constexpr Named kFaults[] = {
    {"Cut", FaultKind::kCut},           {"OneWay", FaultKind::kOneWay},
    {"Slow", FaultKind::kSlow},         {"Lossy", FaultKind::kLossy},
    {"Kill", FaultKind::kKill},         {"Stop", FaultKind::kStop},
    {"DiskFull", FaultKind::kDiskFull}, {"IoError", FaultKind::kIoError},
    {"Clock", FaultKind::kClock},
};

class FaultTest : public testing::TestWithParam<Named> {};

TEST_P(FaultTest, ViolatesNoInvariant) {
  const std::string lack = tests::missing_support(GetParam().kind);
  if (!lack.empty()) GTEST_SKIP() << lack;
  FaultRun run({.seed = tests::cluster_seed(),
                .peers = 3,
                .length = seconds(2),
                .every = milliseconds(300),
                .kinds = {GetParam().kind}});
  const auto violations = run.run();
  EXPECT_TRUE(violations.empty()) << run.failure_report(violations);
}

INSTANTIATE_TEST_SUITE_P(EveryFault, FaultTest, testing::ValuesIn(kFaults),
                         [](const auto& info) { return std::string(info.param.name); });

TEST(Faults, AllTogetherViolateNoInvariant) {
  std::vector<FaultKind> kinds;
  for (const Named& fault : kFaults) kinds.push_back(fault.kind);
  FaultRun run({.seed = tests::cluster_seed(),
                .peers = 5,
                .length = tests::cluster_length(seconds(tests::case_count(6, 20))),
                .every = milliseconds(300),
                .kinds = kinds});
  const auto violations = run.run();
  EXPECT_TRUE(violations.empty()) << run.failure_report(violations);
}

// Shows that the check can fail: the peers' disks keep nothing, and all peers are killed at once.
TEST(Faults, TheCheckerDetectsSyncsThatDoNothing) {
  if (tests::power_loss_shim().empty()) {
    GTEST_SKIP() << "a sanitizer's runtime lets nothing be preloaded before it";
  }
  constexpr int kPeers = 3;
  std::vector<Fault> kills;
  for (int peer = 1; peer <= kPeers; ++peer) {
    kills.push_back(
        {.kind = FaultKind::kKill, .at = seconds(1), .lasts = seconds(1), .peer = peer});
  }
  ::setenv("LD_PRELOAD", tests::power_loss_shim().c_str(), 1);  // For the peers started below.
  ::setenv("MUSTER_POWER_LOSS", "swallow", 1);
  FaultRun run({.seed = tests::cluster_seed(), .peers = kPeers, .length = milliseconds(1500)},
               kills);
  const auto violations = run.run();
  ::unsetenv("LD_PRELOAD");
  ::unsetenv("MUSTER_POWER_LOSS");
  EXPECT_THAT(violations, Contains(StartsWith("lost: job-")));
}

}  // namespace
