// `muster peers` while a peer is dead or cut off.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "tests/cluster/cluster.h"

namespace {

class OutOfReach : public testing::Test {
 protected:
  void SetUp() override { ASSERT_EQ(tests::settle(cluster), ""); }

  void operate(int peer, std::vector<std::string> words) {
    words.insert(words.begin(), "peers");
    const node::cli::CommandResult result = run_as_operator(cluster, words, peer);
    ASSERT_EQ(result.code, 0) << result.output;
  }
  void split() {
    cluster.links().isolate(1);
    ASSERT_EQ(tests::settle(cluster), "");
  }
  // Also expects that no conflict remains to be settled.
  void heal_and_await(const std::string& state) {
    cluster.links().heal_all();
    tests::await(cluster, "c to be " + state, [&] {
      return std::ranges::all_of(tests::kThreePeers, [&](int peer) {
        const nlohmann::json row = tests::roster_on(cluster[peer])["peers"][2];
        return row["state"] == state && row["flags"].empty();
      });
    });
  }
  [[nodiscard]] std::string findings(int peer) const {
    return run_cli(cluster, {"doctor", "--json", "--config", cluster[peer].config()}).output;
  }

  const tests::LocalCluster cluster = tests::start_invited({.relayed = true});
};

TEST_F(OutOfReach, TheLaterOfDrainAndActivateCounts) {
  split();
  operate(1, {"drain", "c"});
  operate(2, {"activate", "c"});
  heal_and_await("active");
  split();
  operate(1, {"drain", "c"});
  operate(1, {"activate", "c"});
  operate(2, {"drain", "c"});
  heal_and_await("draining");
}

TEST_F(OutOfReach, DoctorFindsSidesThatHaveRemovedEachOther) {
  split();
  for (const char* name : {"b", "c"}) operate(1, {"remove", name, "--force", "--yes"});
  operate(2, {"remove", "a", "--force", "--yes"});
  tests::await(cluster, "the removal",
               [&] { return tests::roster_on(cluster[3])["peers"][0]["state"] == "removed"; });
  cluster.links().heal_all();
  EXPECT_THAT(findings(1), testing::HasSubstr("Peers b, c were removed here"));
  EXPECT_THAT(findings(3), testing::HasSubstr("split-cluster"));
  for (const int peer : tests::kThreePeers)
    EXPECT_EQ(tests::readiness_of(cluster[peer]), "ready\n");
  cluster[1].kill();
  EXPECT_THAT(findings(3), testing::Not(testing::HasSubstr("split-cluster")));
}

TEST_F(OutOfReach, ARemovedPeerThatStillRunsIsNoSplit) {
  operate(1, {"remove", "c", "--yes"});
  EXPECT_THAT(findings(1), testing::Not(testing::HasSubstr("split-cluster")));
}

TEST_F(OutOfReach, TheRecoveryKeyReplacesTheMachineThatHadTheOperatorKey) {
  cluster[1].kill();
  const auto on_survivor = [&](std::vector<std::string> words, int code) {
    words.insert(words.begin(), {"/usr/bin/env", "-u", "MUSTER_OPERATOR_KEY",
                                 "HOME=" + cluster[2].file("home"), tests::muster_binary()});
    words.insert(words.end(), {"--config", cluster[2].config()});
    tests::Process run(words);
    EXPECT_EQ(run.finish(), code) << run.output();
    return run.output();
  };
  EXPECT_THAT(on_survivor({"peers", "remove", "a", "--dry-run"}, 0), testing::HasSubstr("dry run"));
  EXPECT_THAT(on_survivor({"peers", "remove", "a", "--force"}, 2),
              testing::HasSubstr("recovery.key"));
  const std::string key = cluster.folder() / "operator/recovery.key";
  on_survivor({"peers", "remove", "a", "--force", "--yes", "--operator-key", key}, 0);
  EXPECT_THAT(on_survivor({"invite", "--operator-key", key}, 0),
              testing::HasSubstr("muster-join-"));
}

}  // namespace
