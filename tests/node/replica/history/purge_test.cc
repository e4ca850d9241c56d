// A purge removes an alert's text from every store, and never costs a page.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

class AlertPurge : public testing::Test {
 protected:
  // Returns the alert's id.
  std::string leak(std::size_t peer = 0) {
    team.write("POST", "/alerts/generic",
               {{"key", "hunter2"},
                {"title", "Login hunter2"},
                {"description", "It is hunter2"},
                {"severity", "error"},
                {"labels", {{"password", "hunter2"}}}},
               {team.token, peer});
    team.wait(1s);
    return team.listed("Login hunter2", peer).at("id");
  }

  json forget(const json& body) {
    json answer = team.write("POST", "//forget?wait=local", body);
    team.wait(2s);
    return answer;
  }

  // Returns the id of its alert.
  std::string send_unreadable(const std::string& text) {
    return json::parse(team.send_body("{{" + text).body).at("alert");
  }

  void skip(std::chrono::hours time) {
    team.stop_until(team.now() + time);
    team.wait(15s);
  }

  Shop team;
};

TEST_F(AlertPurge, TakesTheRecordTheHistoryAndThePagesOfOneAlert) {
  const std::string id = leak();
  team.say("Login hunter2", "note also hunter2");
  team.trigger("Disk");
  for (const char* key : {"hunter2", "Disk"}) team.recover(key);
  team.wait(70s);
  ASSERT_EQ(team.stores_with("hunter2"), 3);
  EXPECT_EQ(forget({{"alert", " K" + id.substr(1, 11)}})["firing"], false);
  EXPECT_EQ(team.stores_with("hunter2"), 0);
  EXPECT_EQ(team.call("GET", "/alerts/" + id).status, 404);
  EXPECT_EQ(team.call("GET", "/alerts/" + id + "/history").status, 404);
  EXPECT_THAT(team.read("/firings").dump(), HasSubstr("Disk"));
  EXPECT_THAT(team.read("//audit?action=forget.alert").dump(), HasSubstr(id));

  static_cast<void>(team.news());
  leak();
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob"));  // His step has stayed due.
  team.recover("hunter2");
  team.wait(70s);
  EXPECT_EQ(team.listed("Login hunter2")["state"], "resolved");
}

TEST_F(AlertPurge, OfAFiringAlertTakesItsNotesAtOnceAndTheRestAtItsEnd) {
  const std::string id = leak();
  team.say("Login hunter2", "note swordfish");
  EXPECT_EQ(forget({{"alert", id}})["firing"], true);
  EXPECT_EQ(team.stores_with("swordfish"), 0);
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob"));
  leak();
  team.say("Login hunter2", "reassign managers");
  EXPECT_EQ(team.say("Login hunter2", "resolve").status, 200);
  team.wait(15s);
  EXPECT_EQ(team.stores_with("hunter2"), 0);
}

TEST_F(AlertPurge, LeavesASharedPageToItsOtherAlert) {
  const json secret = team.alert("hunter2", {{"severity", "error"}});
  const json other = team.alert("web-1", {{"severity", "error"}});
  team.send_group({secret, other});
  team.send_group({team.ended(secret), other});
  forget({{"alert", team.read("/alerts?state=resolved").at("alerts").at(0).at("id")}});
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob"));
  EXPECT_EQ(team.stores_with("hunter2"), 0);
}

TEST_F(AlertPurge, TakesWhatACutOffPeerHasAdded) {
  const std::string id = leak();
  team.split_off(2);
  team.recover("hunter2");
  forget({{"alert", id}});
  team.say("Login hunter2", "note still hunter2", {.peer = 2});
  team.say("Login hunter2", "reassign managers", {.peer = 2});
  team.wait(70s);
  ASSERT_EQ(team.stores_with("hunter2"), 1);
  team.cluster.heal();
  team.wait(25s);
  EXPECT_TRUE(team.cluster.settle());
  EXPECT_EQ(team.stores_with("hunter2"), 0);
}

TEST_F(AlertPurge, KeepsPagingIfACutOffPeerHasTakenARepeat) {
  const std::string id = leak();
  team.split_off(2);
  team.recover("hunter2");
  forget({{"alert", id}});
  leak(2);
  team.cluster.heal();
  static_cast<void>(team.news());
  team.wait(90s);
  EXPECT_THAT(team.news(), Contains("ntfy bob"));
  EXPECT_EQ(team.listed("Purged alert")["state"], "firing");
  team.recover("hunter2");
  team.wait(15s);
  EXPECT_EQ(team.stores_with("hunter2"), 0);
  EXPECT_EQ(team.call("GET", "/alerts/" + id).status, 404);
}

TEST_F(AlertPurge, NamesTheIncidentThatHasACopy) {
  team.trigger("hunter2", "critical");
  team.recover("hunter2");
  const json alert = team.listed("hunter2");
  const json incidents = forget({{"alert", alert.at("id")}})["incidents"];
  ASSERT_THAT(incidents, SizeIs(1));
  forget({{"channel", incidents[0]}});
  EXPECT_THAT(forget({{"alert", alert.at("id")}})["incidents"], IsEmpty());
}

TEST_F(AlertPurge, ByDateTakesTheAlertsThatHadEnded) {
  const std::string id = leak();
  team.recover("hunter2");
  team.trigger("Disk");
  const auto before = (team.now() + 1h).time_since_epoch() / 1s;
  skip(48h);
  forget({{"before", before}});
  EXPECT_EQ(team.call("GET", "/alerts/" + id).status, 404);
  EXPECT_EQ(team.stores_with("hunter2"), 0);
  EXPECT_EQ(team.listed("Disk")["state"], "firing");
}

TEST_F(AlertPurge, TakesAnUnreadableBodyOnlyWithItsOwnAlert) {
  const std::string id = send_unreadable("swordfish");
  forget({{"alert", leak()}});
  EXPECT_THAT(team.read("/services/shop").dump(), HasSubstr("swordfish"));
  team.write("POST", "/alerts/" + id + "/commands", {{"text", "resolve"}});
  forget({{"alert", id}});
  EXPECT_EQ(team.stores_with("swordfish"), 0);
}

TEST_F(AlertPurge, OfAnIncidentTakesTheUnreadableBodyAndTheServicesPages) {
  const std::string id = send_unreadable("swordfish");
  team.write("POST", "/alerts/" + id + "/commands", {{"text", "declare"}});
  team.wait(15s);
  forget({{"channel", team.only().name}});
  team.wait(90s);
  EXPECT_EQ(team.stores_with("swordfish"), 0);
}

TEST_F(AlertPurge, ExpiryTakesAnUnreadableBody) {
  team.apply({{"safeguards", {{"keep_ended", "1m"}, {"mute_after_resolve", "1m"}}}});
  team.write("POST", "/alerts/" + send_unreadable("swordfish") + "/commands",
             {{"text", "resolve"}});
  team.wait(5min);
  EXPECT_EQ(team.stores_with("swordfish"), 0);
}

TEST_F(AlertPurge, RefusesWhatIsNoAlertsId) {
  const std::string id = leak();
  for (const json& bad :
       {json(7), json(""), json(id.substr(0, 7)), json(id + "0"), json("Login hunter2")})
    EXPECT_EQ(team.call("POST", "//forget", {{"alert", bad}}).status, 400) << bad;
  EXPECT_EQ(team.call("POST", "//forget", {{"alert", id}, {"channel", "T1/C1"}}).status, 400);
  EXPECT_EQ(team.call("POST", "//forget", {{"alert", "a0000000"}}).status, 404);
  EXPECT_EQ(team.call("POST", "//forget", {{"alert", id}}, {team.grant("bot", "responder")}).status,
            403);
}

}  // namespace
}  // namespace tests::paging
