// One upgraded peer purges an alert from the peers that have not been upgraded yet.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

TEST_F(Upgrade, PurgingAnAlertReachesTheOlderPeers) {
  await_convergence(cluster);
  const auto file = nlohmann::json::parse(R"({"people": {"ann": {"email": "ann@example.test"}},
      "policies": {"shop": {"steps": [{"notify": [{"person": "ann"}]}]}},
      "services": {"shop": {"policy": "shop"}}, "alerts": {"rules": [{"service": "shop"}]}})");
  cluster[2].admin().ask("POST", "/apply", file).value();
  api(2, "POST", "/alerts/generic", {{"key", "k"}, {"title", "hunter2"}, {"severity", "error"}});
  upgrade(1);
  const std::string id = api(2, "GET", "/alerts").at("alerts").at(0).at("id");
  EXPECT_THAT(checked_output({muster_binary(), "forget", "--alert", id.substr(0, 12), "--yes",
                              "--config", cluster[1].config()}),
              testing::HasSubstr("It still fires"));
  const auto has_text = [&](int peer) {
    return checked_output({cluster[peer].binary, "export", "--config", cluster[peer].config()})
        .contains("hunter2");
  };
  ASSERT_TRUE(has_text(2));
  api(2, "POST", "/alerts/generic", {{"key", "k"}, {"status", "resolved"}});
  await(cluster, "the purge", [&] { return !has_text(1) && !has_text(2) && !has_text(3); });
  await_convergence(cluster);
}

}  // namespace
}  // namespace tests
