// Every acknowledged command survives power cuts, exactly once. Two more tests run the same load on
// disks with faulty syncs, to show that the check can fail.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include "tests/cluster/faults/kill_load.h"
#include "tests/support/places.h"

namespace {

using testing::Contains;
using testing::IsEmpty;
using testing::StartsWith;
using tests::KillLoad;

constexpr int kAllEvery = 10;  // A surviving peer would mask lost data, so some cuts hit all peers.

class PowerLoss : public testing::Test {
 protected:
  void SetUp() override {
    if (tests::power_loss_shim().empty()) {
      GTEST_SKIP() << "a sanitizer's runtime lets nothing be preloaded before it";
    }
  }

  void TearDown() override {
    ::unsetenv("LD_PRELOAD");
    ::unsetenv("MUSTER_POWER_LOSS");
  }

  // Gives all later processes a disk of this kind (tests/support/power_loss/power_loss.cc).
  static void give_disks(const char* kind) {
    ::setenv("LD_PRELOAD", tests::power_loss_shim().c_str(), 1);
    ::setenv("MUSTER_POWER_LOSS", kind, 1);
  }

  static void expect_losses(const std::vector<std::string>& violations) {
    EXPECT_THAT(violations, Contains(StartsWith("lost: ")));
    std::printf("%zu complaints\n", violations.size());
  }
};

TEST_F(PowerLoss, FiftyPowerCutsNeitherLoseNorDuplicateAnAcknowledgedCommand) {
  give_disks("cut");
  KillLoad load({.all_every = kAllEvery});
  ASSERT_EQ(load.run(), "");
  EXPECT_THAT(load.violations(), IsEmpty());
}

// Simulates a store that does not sync.
TEST_F(PowerLoss, TheCheckerDetectsSyncsThatDoNothing) {
  give_disks("swallow");
  KillLoad load({.all_every = kAllEvery});
  ASSERT_EQ(load.run(), "");
  expect_losses(load.violations());
}

// Simulates effects that precede their commit: every message leaves while its commit can still be
// lost.
TEST_F(PowerLoss, TheCheckerDetectsEffectsSentBeforeTheCommitIsDurable) {
  give_disks("late:1000");
  KillLoad load({.all_every = kAllEvery});
  ASSERT_EQ(load.run(), "");
  expect_losses(load.violations());
}

}  // namespace
