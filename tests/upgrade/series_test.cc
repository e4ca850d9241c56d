// A channel's second incident while a peer of the release, which knows only one, is a member.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

TEST_F(Upgrade, ASecondIncidentWaitsForTheUpgradeAndSurvivesAReleasedPeer) {
  if (released_has_paging()) GTEST_SKIP() << "this release knows several incidents in a channel";
  const auto run = [&](int peer, const std::string& text) {
    return reply_on(cluster[peer], "C1", text);
  };
  await_convergence(cluster);
  ASSERT_TRUE(cluster[1].stop() && cluster[2].stop());
  start_upgraded(1);
  start_upgraded(2);
  await_convergence(cluster);
  ASSERT_THAT(run(1, "declare Checkout is down\nadd write the report"), HasSubstr("declared"));
  ASSERT_THAT(run(1, "started 1h ago\nresolved 20m ago"), HasSubstr("resolved"));
  EXPECT_THAT(run(1, "declare Search is slow"),
              AllOf(HasSubstr("peers have been upgraded"), HasSubstr("new public channel")));

  ASSERT_TRUE(cluster[3].stop());
  cluster[3].binary = muster_binary();
  cluster[3].start().value();
  await_convergence(cluster);
  await(cluster, "the new version to be announced", [&] {
    return run(1, "declare Search is slow\nadd add a replica").find("You declared") !=
           std::string::npos;
  });
  await_convergence(cluster);

  // After a rollback, that peer's commands reach the first incident. It merges nothing.
  ASSERT_TRUE(cluster[3].stop());
  cluster[3].binary = released_binary();
  cluster[3].start().value();
  await_convergence(cluster);
  EXPECT_THAT(run(3, "add call the vendor"), HasSubstr("#2"));
  await_convergence(cluster);
  EXPECT_THAT(run(2, "status"), AllOf(HasSubstr("Search is slow"), HasSubstr("add a replica"),
                                      Not(HasSubstr("vendor"))));
  EXPECT_THAT(run(2, "previous"), AllOf(HasSubstr("Resolved after 40 min"),
                                        HasSubstr("write the report"), HasSubstr("vendor")));
  if (released_has_only_tasks()) return;
  const auto served = cluster[3].admin().ask("GET", "/api/v1/incidents/T1/C1~2").value();
  EXPECT_EQ(served.at("title"), "Search is slow");
  EXPECT_EQ(served.at("channel").at("id"), "C1");
}

}  // namespace
}  // namespace tests
