// Paging data survives an upgrade, and travels through released peers.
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

// Peers 1 and 2 never run together, so the data can only travel through the released peer 3.
TEST_F(Upgrade, AReleasedPeerStoresAndForwardsSchedulesContactsAndPages) {
  const auto get = [&](int peer, const std::string& path) {
    return cluster[peer].admin().ask("GET", "/api/v1" + path).value();
  };
  await_convergence(cluster);
  ASSERT_TRUE(cluster[1].stop() && cluster[2].stop());
  start_upgraded(1);
  await_convergence(cluster, {1, 3});
  ASSERT_TRUE(cluster[1].admin().ask("POST", "/apply", nlohmann::json::parse(kOnCallFile)));
  const std::string end = get(1, "/schedules/primary/on-call")["until"];
  const nlohmann::json shift{{"person", "UANN"}, {"end", end}};
  ASSERT_TRUE(cluster[1].admin().ask("POST", "/api/v1/schedules/primary/overrides", shift));
  ASSERT_THAT(reply_on(cluster[1], "C1", "declare Checkout is down"),
              testing::HasSubstr("declared"));
  ASSERT_THAT(reply_on(cluster[1], "C1", "page checkout"), testing::HasSubstr("checkout"));
  const std::string id = get(1, "/incidents")["incidents"][0]["id"];
  const auto page_on = [&](int peer) { return get(peer, "/incidents/" + id)["pages"][0]; };
  ASSERT_TRUE(poll_until([&] { return page_on(1).dump().contains("UANN"); }));
  await_convergence(cluster, {1, 3});

  ASSERT_TRUE(cluster[1].stop() && cluster[3].stop());
  cluster[3].start().value();
  ASSERT_THAT(reply_on(cluster[3], "C1", "add from the release"), testing::HasSubstr("#1"));
  start_upgraded(2);
  await_convergence(cluster, {2, 3});
  EXPECT_EQ(get(2, "/schedules/primary/on-call")["person"], "UANN");
  EXPECT_THAT(get(2, "/people/UANN/contacts").dump(), testing::HasSubstr("ann@example.com"));
  EXPECT_EQ(page_on(2)["state"], "escalating");
  ASSERT_TRUE(cluster[2].admin().ask("POST", "/api/v1/people/UANN/commands", {{"text", "ack"}}));
  await_convergence(cluster, {2, 3});

  ASSERT_TRUE(cluster[2].stop());
  cluster[1].start().value();
  await_convergence(cluster, {1, 3});
  EXPECT_EQ(page_on(1)["state"], "acknowledged");
}

// The first step pages whoever is on call, and the second pages Bob.
constexpr const char* kRunningFile = R"({
  "people": {"UANN": {"contacts": [{"email": "ann@example.com", "after": "1h"}]}, "UBOB": {}},
  "schedules": {"primary": {"zone": "Europe/Berlin", "layers": [
    {"start": "2026-01-05T09:00", "period": {"months": 1}, "participants": ["UCY", "UDEE"]}]}},
  "policies": {"checkout": {"steps": [{"notify": [{"schedule": "primary"}], "wait": "20s"},
                                      {"notify": [{"person": "UBOB"}], "wait": "1h"}]}}})";

struct UpgradePaging : UpgradeByRoute {
  // The responses that must be the same before and after the upgrade.
  nlohmann::json stored_on(int peer) const {
    nlohmann::json all;
    for (const char* path :
         {"/schedules/primary/on-call?at=2040-01-02T00:00:00Z", "/schedules/primary/on-call",
          "/policies", "/people/UANN/contacts", "/people/UBOB/contacts", "/maintenance",
          "/incidents/T1/C1/postmortem?format=sections"}) {
      all[path] = api(peer, "GET", path);
    }
    return all;
  }

  std::size_t pages_to(const std::string& user) const {
    std::size_t count = 0;
    slack->with([&](auto& fake) {
      for (const auto& message : fake.messages("D" + user))
        count += message.blocks.contains("paging:ack");
    });
    return count;
  }
};

TEST_P(UpgradePaging, SchedulesContactsARunningEscalationAndAPostmortemSurvive) {
  if (released_number() < 3) GTEST_SKIP() << "this release cannot page";
  slack->with([](auto& fake) {
    fake.users().add({"UANN", "Ann"});
    fake.users().add({"UBOB", "Bob"});
  });
  await_convergence(cluster);
  ASSERT_TRUE(cluster[1].admin().ask("POST", "/apply", nlohmann::json::parse(kRunningFile)));
  api(1, "POST", "/schedules/primary/overrides",
      {{"person", "UANN"}, {"end", "2040-01-01T00:00:00Z"}});
  api(1, "PUT", "/people/UBOB/contacts",
      nlohmann::json::parse(R"({"contacts": [{"sms": "+15005550001", "after": "1h"}]})"));
  api(1, "POST", "/maintenance", {{"match", {{"env", "staging"}}}, {"duration", "1d"}});
  ASSERT_THAT(reply_on(cluster[1], "C1", "declare Checkout is down"),
              testing::HasSubstr("declared"));
  api(1, "PATCH", "/incidents/T1/C1/postmortem", {{"cause", "A **bad** deploy"}});
  ASSERT_THAT(reply_on(cluster[1], "C1", "page checkout"), testing::HasSubstr("checkout"));
  ASSERT_TRUE(poll_until([&] { return pages_to("UANN") > 0; })) << logs_of(cluster);
  await_convergence(cluster);
  const nlohmann::json before = stored_on(1);
  ASSERT_THAT(before.dump(), testing::AllOf(testing::HasSubstr("+15005550001"),
                                            testing::HasSubstr("A **bad** deploy")));

  upgrade_cluster(GetParam(), [&](int peer) { expect_only_new_keys(before, stored_on(peer)); });
  ASSERT_TRUE(poll_until([&] { return pages_to("UBOB") > 0; })) << logs_of(cluster);
  EXPECT_EQ(pages_to("UANN"), 1U);
  api(3, "POST", "/people/UBOB/commands", {{"text", "ack"}});
  await_convergence(cluster);
  const nlohmann::json pages = api(1, "GET", "/incidents/T1/C1")["pages"];
  ASSERT_EQ(pages.size(), 1U);
  EXPECT_EQ(pages[0]["state"], "acknowledged");
}

INSTANTIATE_TEST_SUITE_P(Rolling, UpgradePaging, testing::Values(UpgradeRoute::kRolling));
INSTANTIATE_TEST_SUITE_P(Direct, UpgradePaging, direct_routes());

}  // namespace
}  // namespace tests
