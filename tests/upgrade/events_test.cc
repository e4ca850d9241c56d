// A released peer stores and forwards the data that alert events create, although it cannot accept
// such events itself.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/cluster/persona/driver.h"
#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

// Peers 0 and 1 never run together, so the data can only travel through the released peer 2.
TEST_F(Upgrade, AReleasedPeerForwardsRoutingKeysSourcesAndTheStateOfEvents) {
  const auto ask = [&](std::size_t peer, const char* method, const std::string& path,
                       const nlohmann::json& body = {}) {
    return cluster.admin_client(peer).ask(method, path, body).value();
  };
  await_convergence(cluster);
  ASSERT_TRUE(cluster.stop(0) && cluster.stop(1));
  start_upgraded(0);
  await_convergence(cluster, {0, 2});
  const std::string key = ask(0, "POST", "/api/v1/tokens",
                              {{"name", "pd"}, {"role", "alerts"}, {"routing_key", true}})["token"];
  ask(0, "POST", "/apply", {{"sources", {{"probe", {{"title", "${check} fails"}}}}}});
  const auto enqueue = [&](std::size_t peer, const char* action) {
    const nlohmann::json body{{"routing_key", key},
                              {"event_action", action},
                              {"dedup_key", "disk"},
                              {"payload", {{"summary", "Disk is full"}, {"severity", "critical"}}}};
    return nlohmann::json::parse(call(peer, {"POST", "/v2/enqueue", {}, body.dump()}).body);
  };
  const nlohmann::json opened = enqueue(0, "trigger");
  ASSERT_EQ(opened["action"], "opened");
  const std::string incident = "/api/v1/incidents/" + opened.value("incident", "");
  await_convergence(cluster, {0, 2});
  EXPECT_EQ(enqueue(2, "trigger").contains("error"), !released_has_paging());

  ASSERT_TRUE(cluster.stop(0) && cluster.stop(2));
  cluster.start(2);
  start_upgraded(1);
  await_convergence(cluster, {1, 2});
  EXPECT_EQ(enqueue(1, "trigger")["action"], "repeated");
  EXPECT_EQ(ask(1, "POST", "/api/v1/alerts/probe", {{"check", "Shop"}})["action"], "opened");
  if (released_has_only_tasks()) {
    EXPECT_EQ(enqueue(1, "resolve")["action"], "updated");
    return;
  }
  EXPECT_THAT(ask(2, "GET", incident + "/timeline").dump(), testing::HasSubstr("Disk is full"));
  ask(2, "PATCH", incident, {{"phase", "resolved"}});
  await_convergence(cluster, {1, 2});
  const nlohmann::json reopened = enqueue(1, "trigger");
  EXPECT_EQ(reopened["action"], "opened");
  EXPECT_EQ(enqueue(1, "resolve")["incident"], reopened["incident"]);
  await_convergence(cluster, {1, 2});
  EXPECT_THAT(
      ask(2, "GET", "/api/v1/incidents/" + reopened.value("incident", "") + "/timeline").dump(),
      testing::HasSubstr("as resolved"));
  for (const std::size_t peer : {1, 2})
    EXPECT_EQ(ask(peer, "GET", "/api/v1/incidents?state=open")["incidents"].size(), 2U);
}

}  // namespace
}  // namespace tests
