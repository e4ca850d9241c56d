// Who gets an alert's history, in each output, and when it is removed.
#include "slack/features/webhooks/settings.h"
#include "tests/node/admin/stream_probe.h"
#include "tests/node/replica/history/told.h"
#include "tests/node/replica/webhooks/receiver.h"

namespace tests::paging {
namespace {

// Critical alerts are private.
struct HistoryOutputs : testing::Test {
  HistoryOutputs() {
    team.trigger("Breach", "critical");
    team.trigger("Disk");
    team.wait(6s);
    team.apply(json::parse(R"({"models": {
      "noise": {"events": "history.fired", "group_by": ["service", "alert"], "aggregate": "count"},
      "all": {"events": "*", "group_by": "type", "aggregate": "count"}}})"));
  }

  [[nodiscard]] std::string sent_to(const std::string& endpoint) const {
    std::string bodies;
    for (const Request& one : team.requests) {
      if (one.call.url.starts_with("https://" + endpoint)) bodies += one.call.body;
    }
    return bodies;
  }

  std::string streamed(const std::string& query, std::size_t peer = 1) {
    std::string text;
    for (const auto& [name, data] :
         StreamProbe(team.cluster, peer, "/events?follow=false" + query).read())
      text += data;
    return text;
  }

  std::string all_views(const api::Via& via) {
    return team.read("/firings", via).dump() + team.read("/insights/alerts", via).dump() +
           team.read("//models/noise", via).dump();
  }

  Shop team{
      R"({"alerts": {"rules": [{"match": {"severity": "critical"}, "private": true, "lead": "U1"}]},
                "safeguards": {"keep_ended": "1h"}})",
      [](slack::AppSettings& app) {
        app.of<slack::WebhookEndpoints>() = {webhooks::endpoint_named("old"),
                                             webhooks::endpoint_named("open", {"history.*"}, false),
                                             webhooks::endpoint_named("trusted", {"history.sent"})};
      }};
};

TEST_F(HistoryOutputs, OnlyThoseWhoOptInGetItsEvents) {
  for (const std::string& output :
       {sent_to("old"), streamed(""), streamed("&type=*"), team.read("//models/all").dump()})
    EXPECT_THAT(output, AllOf(HasSubstr("incident.declared"), Not(HasSubstr("history."))));
  StreamProbe live(team.cluster, 2, "/events?type=history.noted");
  const auto count_notes = [&](const char* text) {
    team.say("Disk", text);
    const auto messages = live.read();
    return std::ranges::count_if(messages, [](const auto& one) { return one.name == "alert"; });
  };
  EXPECT_EQ(count_notes("note one"), 1);
  EXPECT_EQ(count_notes("note two"), 1);
  const std::string bodies = sent_to("open");
  EXPECT_NE(bodies.find("noted: one"), std::string::npos);
  EXPECT_EQ(bodies.find("noted: one"), bodies.rfind("noted: one"));
}

TEST_F(HistoryOutputs, APrivateAlertReachesOnlyItsAudience) {
  const auto only_public = AllOf(HasSubstr("Disk"), Not(HasSubstr("Breach")));
  const api::Via reader{team.grant("wall", "reader")};
  const api::Via cy{team.sign_in_from_slack("U3")};
  EXPECT_THAT(sent_to("open"), only_public);
  EXPECT_THAT(all_views(reader), only_public);
  EXPECT_THAT(found_titles(team, "", cy), ElementsAre("Disk"));
  EXPECT_THAT(team.ir("alerts", "U3"), only_public);
  const std::string id = team.listed("Breach").at("id");
  EXPECT_THAT(team.ir("why " + id, "U3"), HasSubstr("you may not see it"));
  for (const api::Via& via : {reader, cy})
    EXPECT_EQ(team.call("GET", history_path(team, "Breach"), {}, via).status, 404);
  EXPECT_THAT(story_of(team, "Breach", {team.sign_in_from_slack("U1")}), HasSubstr("Step 1"));
  for (const std::string& output :
       {sent_to("trusted"), team.read("//models/noise").dump(), streamed("&type=history.*")})
    EXPECT_THAT(output, HasSubstr("Breach"));

  // A later firing that is public does not reveal the private one.
  team.say("Breach", "note The key has leaked");
  team.recover("Breach");
  team.command("resolve");
  team.trigger("Breach");
  EXPECT_THAT(story_of(team, "Breach", cy), AllOf(HasSubstr("Step 1"), Not(HasSubstr("leaked"))));
}

TEST_F(HistoryOutputs, ForgettingAndExpiryRemoveItFromEachStore) {
  EXPECT_THAT(all_views({}), HasSubstr("Breach"));
  const std::string path = history_path(team, "Breach");
  team.write("POST", "//forget", {{"channel", team.listed("Breach").at("incident")}});
  team.recover("Disk");
  team.wait(15s);
  EXPECT_EQ(team.call("GET", path).status, 404);
  EXPECT_THAT(all_views({}) + streamed("&type=history.*"),
              AllOf(HasSubstr("Disk"), Not(HasSubstr("Breach"))));
  team.stop_until(team.now() + 2h);
  team.wait(70s);
  for (const std::size_t peer : {0, 1, 2})
    EXPECT_THAT(all_views({.peer = peer}) + streamed("&type=history.*", peer),
                Not(HasSubstr("Disk")));
}

}  // namespace
}  // namespace tests::paging
