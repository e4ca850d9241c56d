// A released peer stores and forwards paging data, although it cannot page.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

constexpr const char* kOnCallFile = R"({
  "people": {"UANN": {"contacts": [{"email": "ann@example.com"}]}},
  "schedules": {"primary": {"zone": "UTC", "layers": [
    {"start": "2026-01-05T09:00", "period": {"months": 1}, "participants": ["UBOB", "UCY"]}]}},
  "policies": {"checkout": {"steps": [{"notify": [{"schedule": "primary"}], "wait": "1h"}]}}})";

// Peers 0 and 1 never run together, so the data can only travel through the released peer 2.
TEST_F(Upgrade, AReleasedPeerStoresAndForwardsSchedulesContactsAndPages) {
  const auto get = [&](std::size_t peer, const std::string& path) {
    return cluster.admin_client(peer).ask("GET", "/api/v1" + path).value();
  };
  await_convergence(cluster);
  ASSERT_TRUE(cluster.stop(0) && cluster.stop(1));
  start_upgraded(0);
  await_convergence(cluster, {0, 2});
  ASSERT_TRUE(cluster.admin_client(0).ask("POST", "/apply", nlohmann::json::parse(kOnCallFile)));
  const std::string end = get(0, "/schedules/primary/on-call")["until"];
  const nlohmann::json shift{{"person", "UANN"}, {"end", end}};
  ASSERT_TRUE(cluster.admin_client(0).ask("POST", "/api/v1/schedules/primary/overrides", shift));
  ASSERT_THAT(cluster.reply(0, "C1", "declare Checkout is down"), testing::HasSubstr("declared"));
  ASSERT_THAT(cluster.reply(0, "C1", "page checkout"), testing::HasSubstr("checkout"));
  const std::string id = get(0, "/incidents")["incidents"][0]["id"];
  const auto page_on = [&](std::size_t peer) { return get(peer, "/incidents/" + id)["pages"][0]; };
  ASSERT_TRUE(poll_until([&] { return page_on(0).dump().find("UANN") != std::string::npos; }));
  await_convergence(cluster, {0, 2});

  ASSERT_TRUE(cluster.stop(0) && cluster.stop(2));
  cluster.start(2);
  ASSERT_THAT(cluster.reply(2, "C1", "add from the release"), testing::HasSubstr("#1"));
  start_upgraded(1);
  await_convergence(cluster, {1, 2});
  EXPECT_EQ(get(1, "/schedules/primary/on-call")["person"], "UANN");
  EXPECT_THAT(get(1, "/people/UANN/contacts").dump(), testing::HasSubstr("ann@example.com"));
  EXPECT_EQ(page_on(1)["state"], "escalating");
  ASSERT_THAT(cluster.reply(1, "C1", "ack"), testing::HasSubstr("cknowledged"));
  await_convergence(cluster, {1, 2});

  ASSERT_TRUE(cluster.stop(1));
  cluster.start(0);
  await_convergence(cluster, {0, 2});
  EXPECT_EQ(page_on(0)["state"], "acknowledged");
}

}  // namespace
}  // namespace tests
