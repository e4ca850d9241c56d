// A peer of a release before the previous one gets no link, and loses nothing by that.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "slack/runtime/hooks/release.h"
#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

struct TooOld : Upgrade {
  void SetUp() override {
    if (released_number() >= slack::kPreviousRelease) GTEST_SKIP() << "this release gets links";
    await_convergence(cluster);
  }

  // Returns the status of a peer that has refused this many others.
  nlohmann::json await_refusals(int peer, int count) const {
    nlohmann::json status;
    await(cluster, "the refusals", [&] {
      status = cluster[peer].admin().ask("GET", "/status").value();
      return count_of(status.dump(), R"("too_old":true)") == count;
    });
    return status;
  }

  // Sets up a peer with the commands of the release, and does not start it.
  LocalPeer& join_fourth() {
    LocalPeer& peer = cluster[cluster.add("d").value()];
    node::cli::invite_and_join(cluster, peer).value();
    await_convergence(cluster);
    return peer;
  }
};

TEST_F(TooOld, PeersAreRefusedWithTheReasonAndMergeAfterTheirUpgrade) {
  ASSERT_TRUE(cluster[1].stop());
  start_upgraded(1);
  ASSERT_THAT(reply_on(cluster[2], "C1", "add from the release"), HasSubstr("#1"));
  await_refusals(1, 2);
  await(cluster, "the first peer to work alone",
        [&] { return readiness_of(cluster[1]).starts_with("ready") && links_on(cluster[1]) == 0; });
  ASSERT_THAT(reply_on(cluster[1], "C2", "add from this build"), HasSubstr("#1"));
  await(cluster, "its board", [&] { return !slack->messages("C2").empty(); });
  EXPECT_THAT(run_muster({"doctor", "--config", cluster[1].config()}, 1),
              AllOf(HasSubstr("peer b, which runs a release before 0.6.0"),
                    HasSubstr("Upgrade through 0.6.0, or stop all peers first")));
  EXPECT_THAT(run_muster({"status", "--config", cluster[1].config()}),
              AllOf(HasSubstr("too-old-peer"), HasSubstr("refused: too old")));
  EXPECT_THAT(reply_on(cluster[1], "C1", "list"), Not(HasSubstr("from the release")));
  EXPECT_THAT(reply_on(cluster[2], "C2", "list"), Not(HasSubstr("from this build")));
  EXPECT_EQ(count_of(node::read_text_file(cluster[1].file("output")).value().text,
                     "refused a link with b: it runs a release before 0.6.0; upgrade through "
                     "0.6.0, or stop all peers first"),
            1)
      << logs_of(cluster);

  ASSERT_TRUE(cluster[2].stop() && cluster[3].stop());
  for (const int peer : {2, 3}) start_upgraded(peer);
  await_convergence(cluster);
  await_refusals(1, 0);
  EXPECT_THAT(reply_on(cluster[1], "C1", "list"), HasSubstr("from the release"));
  EXPECT_THAT(reply_on(cluster[2], "C2", "list"), HasSubstr("from this build"));
}

TEST_F(TooOld, APeerOfTheReleaseCannotFinishJoining) {
  LocalPeer& joiner = join_fourth();
  upgrade_cluster(UpgradeRoute::kStore);
  joiner.start().value();
  for (const int peer : kThreePeers) await_refusals(peer, 1);
  EXPECT_THAT(readiness_of(joiner), HasSubstr("joining"));
}

TEST_F(TooOld, ACurrentPeerCannotFinishJoiningTheRelease) {
  const int joiner = join_fourth().number();
  start_upgraded(joiner);
  EXPECT_EQ(await_refusals(joiner, 3).at("member_state"), "joining");
}

}  // namespace
}  // namespace tests
