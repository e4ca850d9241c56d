// A file's settings move to the cluster only when every peer can read them there.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

TEST_F(Upgrade, SettingsStayInTheFileUntilEveryPeerIsUpgraded) {
  using testing::HasSubstr;
  const auto file = [&] { return node::read_text_file(cluster[1].config()).value().text; };
  const auto move_on = [&](int peer, int code) {
    return run_muster({"settings", "move", "--config", cluster[peer].config()}, code);
  };
  await_convergence(cluster);
  upgrade(1);
  const std::string before = file();
  if (!released_is_previous()) {
    EXPECT_THAT(move_on(1, 1), HasSubstr("upgrade them first"));
    EXPECT_EQ(file(), before);
  }

  for (const int peer : {2, 3}) upgrade(peer);
  for (const int peer : kThreePeers) {
    EXPECT_THAT(move_on(peer, 0), HasSubstr("Moved to the cluster: slack"));
    EXPECT_THAT(reply_on(cluster[peer], "C1", "add disk full"), HasSubstr("disk full"));
  }
  EXPECT_THAT(file(), testing::Not(HasSubstr("signing_secret")));
}

}  // namespace
}  // namespace tests
