// The release answers no probe, so addresses are watched only after the upgrade.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <thread>

#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

TEST_F(Upgrade, AnAddressIsWatchedOnceNoReleasedPeerIsLeft) {
  await_convergence(cluster);
  upgrade(1);
  const std::string url = "http://" + cluster[2].admin().address();
  cluster[1].merge_settings({{"site", {{"name", "oslo"}, {"url", url}}}}).value();
  upgrade(1);
  const auto state = [&] {
    const auto addresses = cluster[1].admin().ask("GET", "/sites").value().at("addresses");
    return addresses.empty() ? "" : addresses[0].value("state", "");
  };
  EXPECT_TRUE(poll_until([&] { return !state().empty(); }, std::chrono::milliseconds(20)));
  std::this_thread::sleep_for(std::chrono::seconds(3));  // A probe would be sent after one.
  EXPECT_EQ(state(), "unproven");
  EXPECT_THAT(api(1, "GET", "/self-alerts/warnings").dump(),
              testing::Not(testing::HasSubstr("-address")));
  for (const int peer : {2, 3}) upgrade(peer);
  EXPECT_TRUE(poll_until([&] { return state() == "works"; }, std::chrono::milliseconds(20)));
}

}  // namespace
}  // namespace tests
