// Monitors keep their alerts apart, and keep them when their credentials change.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

constexpr const char* kShopWithTwoKeys =
    R"({"services": {"shop": {"keys": ["key-of-the-first-monitor", "key-of-the-other-monitor"]}}})";

api::Answer grant_continuing(Shop& team, const std::string& name, const std::string& sender,
                             const std::string& role = "alerts") {
  return team.call("POST", "/tokens", {{"name", name}, {"role", role}, {"continues", sender}});
}

TEST(ServiceSenders, EachKeyHasItsOwnAlerts) {
  Shop team(kShopWithTwoKeys);
  team.wait(1s);
  team.token = "Bearer key-of-the-first-monitor";
  team.trigger("Disk");
  team.token = "Bearer key-of-the-other-monitor";
  EXPECT_EQ(team.trigger("Disk", "error", 1)["action"], "opened");
  EXPECT_EQ(team.recover("Disk", 2)["action"], "updated");
  EXPECT_THAT(team.attentions(), ElementsAre("escalating"));
}

TEST(ServiceSenders, ATokenAndItsReplacementContinueAKey) {
  Shop team(R"({"services": {"shop": {"keys": ["key-of-the-first-monitor"]}}})");
  team.wait(1s);
  team.token = "Bearer key-of-the-first-monitor";
  team.trigger("Disk");
  const json granted = grant_continuing(team, "mon", "key:shop").body;
  EXPECT_EQ(granted.at("service"), "shop");
  team.token = "Bearer " + granted.at("token").get<std::string>();
  team.apply({{"services", {{"shop", {{"policy", "checkout"}}}}}});
  EXPECT_EQ(team.trigger("Disk")["action"], "repeated");
  team.token = team.grant("mon.v2", "alerts");
  EXPECT_EQ(team.recover("Disk", 1)["action"], "updated");
  team.wait(2min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(ServiceSenders, ATokenContinuesTheGroupOfAnotherToken) {
  Shop team;
  const json alert = team.alert("web-1", {{"severity", "critical"}});
  team.send_group({alert});
  team.token = "Bearer " + grant_continuing(team, "prometheus", "monitor").body.value("token", "");
  EXPECT_EQ(team.send_group({alert})["action"], "repeated");
  EXPECT_EQ(team.send_group({team.ended(alert)})["action"], "updated");
  EXPECT_THAT(team.attentions(), IsEmpty());
}

TEST(ServiceSenders, OnlyOneKnownSenderCanBeContinued) {
  Shop team(kShopWithTwoKeys);
  for (const char* sender : {"", "nobody", "operator", "key:", "key:db", "key:shop:00000000"})
    EXPECT_EQ(grant_continuing(team, "mon", sender).status, 400) << sender;
  EXPECT_EQ(grant_continuing(team, "mon", "monitor", "reader").status, 400);
  const std::string offered =
      first_match(grant_continuing(team, "mon", "key:shop").reply.body, "one of (key:shop:\\w+)");
  EXPECT_EQ(grant_continuing(team, "mon", offered).body["continues"], offered);
}

TEST(ServiceSenders, AUsedNameSuggestsTheNextOneOfTheSameSender) {
  Shop team;
  const auto refusal = [&](const char* name) {
    return team.call("POST", "/tokens", {{"name", name}, {"role", "alerts"}}).reply.body;
  };
  team.write("POST", "/tokens/revoke", {{"name", "monitor"}});
  EXPECT_THAT(refusal("monitor"), HasSubstr("such as monitor.v2"));
  team.grant("monitor.v2", "alerts");
  EXPECT_THAT(refusal("monitor"), HasSubstr("such as monitor.v3"));
  EXPECT_THAT(refusal("monitor.v2"), HasSubstr("such as monitor.v3"));
}

}  // namespace
}  // namespace tests::paging
