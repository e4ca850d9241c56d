// The settings in the files of any release can move to the cluster after the upgrade.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

using DirectUpgrade = Upgrade;

TEST_F(DirectUpgrade, SettingsMoveFromTheFilesToTheCluster) {
  using testing::HasSubstr;
  const auto file = [&] { return node::read_text_file(cluster[1].config()).value().text; };
  upgrade_cluster(UpgradeRoute::kStore);
  for (const int peer : kThreePeers) {
    EXPECT_THAT(run_muster({"settings", "move", "--config", cluster[peer].config()}),
                HasSubstr("Moved to the cluster: slack"));
    EXPECT_THAT(reply_on(cluster[peer], "C1", "add disk full"), HasSubstr("disk full"));
  }
  EXPECT_THAT(file(), testing::Not(HasSubstr("signing_secret")));
}

}  // namespace
}  // namespace tests
