// A service's alerts page without an incident, and need no tidying.
#include "tests/node/replica/alerts/events.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

TEST(Services, AnAlertPagesWithoutAnIncidentAndEndsWithItsResolution) {
  Shop team;
  const json opened = team.trigger("Disk");
  EXPECT_EQ(opened, (json{{"action", "opened"},
                          {"incident", nullptr},
                          {"service", "shop"},
                          {"key", "Disk"},
                          {"alert", team.listed("Disk")["id"]}}));
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_EQ(team.last("ntfy").fields["title"], "SEV2 shop: Disk");
  EXPECT_THAT(team.last("ntfy").fields.value("message", ""), Not(testing::StartsWith("Disk")));
  const json alert = team.listed("Disk", 2);
  EXPECT_EQ(alert["incident"], nullptr);
  EXPECT_EQ(alert["service"], "shop");
  EXPECT_EQ(alert["paged"].at(0)["id"], "U1");
  EXPECT_EQ(team.trigger("Disk", "error", 1)["action"], "repeated");
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
  EXPECT_EQ(team.recover("Disk", 2)["action"], "updated");
  team.wait(5min);
  EXPECT_THAT(team.news(), IsEmpty());
  EXPECT_THAT(team.attentions(), IsEmpty());
  EXPECT_THAT(team.incidents(), IsEmpty());
}

TEST(Services, AnAcknowledgementAndARestartKeepTheirPlace) {
  Shop team;
  team.trigger("Disk");
  const std::string link = team.last("ntfy").link();
  team.trigger("Queue");
  EXPECT_THAT(team.open("POST", link, 1).body, HasSubstr("Acknowledged"));
  team.stop_until(team.now() + 10s);
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy ann", "ntfy bob"));
  EXPECT_EQ(team.listed("Disk")["attention"], "acknowledged");
  EXPECT_EQ(team.listed("Queue")["attention"], "escalating");
}

TEST(Services, ANoisyDayLeavesNothingOpenAndOnlyUrgentAlertsRing) {
  const app::OnePeer one_peer;
  Shop team(R"({"people": {"U1": {"contacts": [{"ntfy": "ann"}, {"sms": "+15005550001"}]}}})");
  std::vector<json> warnings;
  for (int i = 0; i < 12; ++i) {
    const std::string host = "web" + std::to_string(i);
    warnings.push_back(team.alert(host, {{"severity", "warning"}}));
    team.send_group({warnings.back()}, host);
    team.trigger("Flap", "info");
    team.recover("Flap");
  }
  team.wait(2min);
  EXPECT_THAT(team.news(), testing::Each("ntfy ann"));
  for (const Request& request : team.requests) {
    if (request.channel == "ntfy") EXPECT_EQ(request.fields["priority"], 3);
  }
  EXPECT_THAT(team.incidents(), IsEmpty());
  team.trigger("Slow", "error");
  team.trigger("Down", "critical");
  EXPECT_THAT(team.news(), Contains("sms +15005550001").Times(2));
  EXPECT_EQ(team.last("ntfy").fields["priority"], 5);
  EXPECT_EQ(team.only().title, "Down");
  for (const json& one : warnings) team.send_group({team.ended(one)}, one["labels"]["instance"]);
  team.recover("Slow");
  team.recover("Down");
  EXPECT_THAT(team.attentions(), IsEmpty());
  EXPECT_TRUE(team.only().resolved);
}

TEST(Services, AnIncidentFollowsItsAlertsUntilAPersonWorksOnIt) {
  for (const bool is_keyed : {false, true}) {
    SCOPED_TRACE(is_keyed);
    Shop team;
    json alert;
    const auto fire = [&] {
      alert = team.alert("web1", {{"severity", "critical"}});
      is_keyed ? team.trigger("Down", "critical") : team.send_group({alert});
    };
    const auto end = [&] {
      is_keyed ? team.recover("Down") : team.send_group({team.ended(alert)});
    };
    fire();
    team.open("POST", team.last("ntfy").link());
    end();
    EXPECT_TRUE(team.only().resolved);
    fire();
    EXPECT_FALSE(team.only().resolved);
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy ann"));
    end();
    EXPECT_TRUE(team.only().resolved);
    fire();
    team.command("add find the cause");
    end();
    team.wait(20s);
    EXPECT_FALSE(team.only().resolved);
    EXPECT_EQ(team.only().conflicts, 0U);
  }
}

TEST(Services, RecoveryOnOneSideOfAPartitionClosesNoAlertOfTheOther) {
  Shop team;
  const json first = team.alert("web1", {{"severity", "critical"}});
  team.send_group({first});
  team.split_off(2);
  team.write("POST", "/alerts/alertmanager",
             {{"version", "4"},
              {"groupKey", "shop"},
              {"alerts", {team.alert("web2", {{"severity", "critical"}})}}},
             {team.token, 2});
  team.send_group({team.ended(first)});
  team.wait(15s);
  EXPECT_TRUE(team.only().resolved);
  team.cluster.heal();
  team.wait(30s);
  EXPECT_FALSE(team.only().resolved);
  EXPECT_THAT(team.attentions(), ElementsAre("escalating"));
}

TEST(Services, ATokenComesBeforeARuleWhichCanReadALabel) {
  Shop team(R"({"services": {"db": {"policy": "managers"}},
                "alerts": {"rules": [{"match": {"team": "*"}, "service": {"label": "team"}}]}})");
  alerts::trigger_key(team, "Known", 0, "error", {{"team", " DB"}});
  alerts::trigger_key(team, "Unknown", 0, "error", {{"team", "nobody"}});
  team.write("POST", "/alerts/generic", {{"title", "Bound"}, {"labels", {{"team", "db"}}}},
             {team.token});
  EXPECT_EQ(team.listed("Known")["service"], "db");
  EXPECT_EQ(team.listed("Bound")["service"], "shop");
  EXPECT_EQ(team.listed("Unknown")["incident"], team.only().name);
  team.token = team.grant("monitor.v2", "alerts");
  EXPECT_EQ(team.trigger("Rotated")["service"], "shop");
}

TEST(Services, ATokenOfAMissingServiceIsUnattendedAndPagesTheFallback) {
  Shop team(R"({"safeguards": {"fallback": "managers"}})");
  team.token = team.token_for("typo", "shpo");
  team.trigger("Disk", "warning");
  team.wait(15s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  EXPECT_THAT(team.attentions(), ElementsAre("unattended"));
  EXPECT_THAT(team.warning("route-to-nobody"), HasSubstr("typo is for the service shpo"));
}

TEST(Services, APrivateAlertAlwaysGetsItsIncident) {
  Shop team(R"({"alerts": {"rules": [{"private": true, "lead": "U2"}]}})");
  EXPECT_EQ(team.trigger("Breach")["incident"], team.only().name);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.read("/alerts", {team.sign_in_from_slack("U3")})["alerts"], IsEmpty());
}

TEST(Services, RefuseWhatCannotWork) {
  Shop team;
  const auto error_for = [&](const std::string& service) {
    return team.call("POST", "//apply", {{"services", {{"db", json::parse(service)}}}}).reply.body;
  };
  EXPECT_THAT(error_for("{}"), HasSubstr("policy"));
  EXPECT_THAT(error_for(R"({"policy": "managers", "channel": "#db"})"), HasSubstr("C012AB3CD"));
  EXPECT_THAT(
      error_for(
          R"({"policy": "managers", "hours": {"zone": "Berln", "from": "09:00", "to": "17:00"}})"),
      HasSubstr("Berln"));
  EXPECT_THAT(error_for(R"({"policy": "nobody"})"), HasSubstr("the service db"));
  EXPECT_THAT(error_for(R"({"policy": "managers", "urgent": ["SEV 9"]})"),
              HasSubstr("not a configured severity"));
  EXPECT_THAT(error_for(R"({"policy": "managers", "urgent": ["SEV2"]})"),
              HasSubstr("does not list SEV1"));
  team.grant("unbound", "alerts");
  EXPECT_THAT(team.warning("severity-pages-nobody"), HasSubstr("critical alerts do not page"));
  const json grant{
      {"name", "x"}, {"role", "reader"}, {"service", "shop"}, {"hash", std::string(64, '0')}};
  EXPECT_EQ(team.call("POST", "//admins/grant", grant).status, 400);
}

TEST(Services, ADeclarationOrAnAttachmentKeepsTheAnswerAndTheEscalation) {
  Shop team(R"({"safeguards": {"mute_after_resolve": "2m"}})");
  team.trigger("Disk");
  team.open("POST", team.last("ntfy").link());
  team.trigger("Queue");
  const api::Via ann{team.sign_in_from_slack("U1")};
  const std::string incident = team.say("Disk", "declare", ann).body.at("incident");
  EXPECT_EQ(team.say("Disk", "declare").body["incident"], incident);
  EXPECT_EQ(team.say("Queue", "attach default/new0").status, 422);
  EXPECT_EQ(team.say("Queue", "attach " + incident).status, 200);
  EXPECT_EQ(team.trigger("Queue")["incident"], incident);
  EXPECT_EQ(team.only().severity, "2");
  EXPECT_EQ(team.listed("Disk")["attention"], "acknowledged");
  static_cast<void>(team.news());
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
  team.recover("Queue");
  EXPECT_EQ(team.only().mentions("Queue"), 2 + team.only().mentions("paged checkout: “Queue"));
  team.command("resolve");
  EXPECT_EQ(team.listed("Disk")["state"], "closed");
  EXPECT_EQ(team.trigger("Disk")["service"], "shop");
  EXPECT_EQ(team.listed("Disk")["attention"], "muted");
  team.wait(2min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(Services, ADeclarationEndsNoOtherTeamsPageAndUndoingItClosesNothing) {
  Shop team(R"({"alerts": {"rules": [{"page": "managers"}]}})");
  team.trigger("Disk");
  team.ir("ack", "U3", 0, "DU3");
  ASSERT_EQ(team.say("Disk", "declare").status, 200);
  EXPECT_EQ(team.listed("Disk")["attention"], "escalating");
  team.ir("declare Oops", "U3", 0, "C2");
  team.trigger("Queue");
  ASSERT_EQ(team.say("Queue", "attach T1/C2").status, 200);
  team.ir("undo", "U3", 0, "C2");
  team.wait(15s);
  EXPECT_EQ(team.listed("Queue")["attention"], "escalating");
}

TEST(Services, AFiringAlertOfARemovedServiceIsUnattended) {
  Shop team(R"({"services": {"db": {"policy": "checkout"}}, "safeguards": {"fallback": "managers"},
                "alerts": {"rules": [{"service": {"label": "team"}}]}})");
  alerts::trigger_key(team, "Disk", 0, "error", {{"team", "db"}});
  team.say("Disk", "snooze 10s");
  team.apply({{"services", {{"db", nullptr}}}});
  team.wait(30s);
  EXPECT_THAT(team.attentions(), ElementsAre("unattended"));
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy cy"));
}

TEST(Services, AnAlertWhosePageIsStillToComeIsNotClosed) {
  Shop team(R"({"services": {"shop": {"close_after": "5s"}},
                "policies": {"checkout": {"delay": "10s"}}})");
  team.trigger("Disk");
  team.wait(11s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.say("Disk", "snooze 20s");
  team.wait(21s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.wait(15s);
  EXPECT_EQ(team.listed("Disk")["state"], "closed");
}

TEST(Services, AClosedAlertStaysClosedUnlessItIsReportedAgain) {
  Shop team(R"({"safeguards": {"mute_after_resolve": "2m"}})");
  team.trigger("Disk");
  EXPECT_EQ(team.say("Disk", "Resolve").body["changed"], true);
  EXPECT_EQ(team.listed("Disk")["state"], "closed");
  team.trigger("Disk");
  team.wait(110s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.wait(10s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(Services, CloseAlertsThatHaveBeenSilentButNoMissingHeartbeat) {
  Shop team(R"({"services": {"shop": {"close_after": "1m"}},
                "alerts": {"rules": [{"service": "shop"}]},
                "heartbeats": {"backup": {"every": "10s", "grace": "1s", "title": "Backup"}}})");
  team.trigger("Once");
  team.trigger("Often");
  team.wait(40s);
  team.trigger("Often");
  team.wait(40s);
  EXPECT_EQ(team.listed("Once")["state"], "closed");
  EXPECT_EQ(team.listed("Often")["state"], "firing");
  team.stop_until(team.now() + 1h);
  team.wait(1min);
  EXPECT_EQ(team.listed("Often")["state"], "firing");
  EXPECT_EQ(team.listed("Backup")["state"], "firing");
}

TEST(Services, EndedAlertsAndTheirPagesExpireWithoutSlack) {
  Shop team(R"({"safeguards": {"keep_ended": "1m"}})");
  team.trigger("Ended");
  const std::string link = team.last("ntfy").link();
  team.recover("Ended");
  EXPECT_THAT(team.open("GET", link).body, HasSubstr("Ended"));
  team.recover("NeverFired");
  team.wait(30s);
  EXPECT_EQ(team.listed("Ended")["state"], "resolved");
  team.trigger("Firing");
  team.say("Firing", "ack");
  team.wait(150s);
  for (const std::size_t peer : {0U, 1U, 2U}) {
    EXPECT_EQ(team.listed("Ended", peer), nullptr);
    EXPECT_EQ(team.listed("Firing", peer)["attention"], "acknowledged");
  }
  EXPECT_THAT(team.open("GET", link).body, Not(HasSubstr("Ended")));
  static_cast<void>(team.news());
  team.trigger("Ended");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

}  // namespace
}  // namespace tests::paging
