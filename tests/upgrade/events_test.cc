// A released peer stores and forwards the data that alert events create.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/cluster/persona/driver.h"
#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

// Peers 1 and 2 never run together, so the data can only travel through the released peer 3.
TEST_F(Upgrade, AReleasedPeerForwardsRoutingKeysSourcesAndTheStateOfEvents) {
  const auto ask = [&](int peer, const char* method, const std::string& path,
                       const nlohmann::json& body = {}) {
    return cluster[peer].admin().ask(method, path, body).value();
  };
  await_convergence(cluster);
  ASSERT_TRUE(cluster[1].stop() && cluster[2].stop());
  start_upgraded(1);
  await_convergence(cluster, {1, 3});
  const std::string key = ask(1, "POST", "/api/v1/tokens",
                              {{"name", "pd"}, {"role", "alerts"}, {"routing_key", true}})["token"];
  ask(1, "POST", "/apply", {{"sources", {{"probe", {{"title", "${check} fails"}}}}}});
  const auto enqueue = [&](int peer, const char* action) {
    const nlohmann::json body{{"routing_key", key},
                              {"event_action", action},
                              {"dedup_key", "disk"},
                              {"payload", {{"summary", "Disk is full"}, {"severity", "critical"}}}};
    return nlohmann::json::parse(call(peer, {"POST", "/v2/enqueue", {}, body.dump()}).body);
  };
  const nlohmann::json opened = enqueue(1, "trigger");
  ASSERT_EQ(opened["action"], "opened");
  const std::string incident = "/api/v1/incidents/" + opened.value("incident", "");
  await_convergence(cluster, {1, 3});
  EXPECT_FALSE(enqueue(3, "trigger").contains("error"));

  ASSERT_TRUE(cluster[1].stop() && cluster[3].stop());
  cluster[3].start().value();
  start_upgraded(2);
  await_convergence(cluster, {2, 3});
  EXPECT_EQ(enqueue(2, "trigger")["action"], "repeated");
  EXPECT_EQ(ask(2, "POST", "/api/v1/alerts/probe", {{"check", "Shop"}})["action"], "opened");
  EXPECT_THAT(ask(3, "GET", incident + "/timeline").dump(), testing::HasSubstr("Disk is full"));
  ask(3, "PATCH", incident, {{"phase", "resolved"}});
  await_convergence(cluster, {2, 3});
  const nlohmann::json reopened = enqueue(2, "trigger");
  EXPECT_EQ(reopened["action"], "opened");
  EXPECT_EQ(enqueue(2, "resolve")["incident"], reopened["incident"]);
  await_convergence(cluster, {2, 3});
  EXPECT_THAT(
      ask(3, "GET", "/api/v1/incidents/" + reopened.value("incident", "") + "/timeline").dump(),
      testing::HasSubstr("as resolved"));
  for (const int peer : {2, 3})
    EXPECT_EQ(ask(peer, "GET", "/api/v1/incidents?state=open")["incidents"].size(), 2U);
}

}  // namespace
}  // namespace tests
