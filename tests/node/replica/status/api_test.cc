#include "slack/base/text/calendar.h"
#include "tests/node/replica/status/publishers.h"

namespace tests::status {
namespace {

TEST(StatusApi, NeedsADeclaredPage) {
  api::ApiTeam team;
  EXPECT_EQ(team.read("/status")["page"], nullptr);
  const api::Answer answer = team.call("POST", kIncidents, {{"title", "a"}, {"body", "b"}});
  EXPECT_EQ(answer.status, 404);
  EXPECT_THAT(answer.reply.body, HasSubstr("status_page"));
  EXPECT_EQ(team.cluster.ask(0, ReplicaCluster::get("/", node::Listener::kStatus)).status, 404);
  const std::pair<const char*, const char*> mistakes[] = {
      {R"({"url": "https://s.test"})", "title: is missing"},
      {R"({"title": "S", "url": "status.test"})", "such as https://"},
      {R"({"title": "S", "url": "https://s.test", "components": ["api"]})", "components"},
      {R"({"title": "S", "url": "https://s.test", "components": {"My API": {}}})", "a name has"},
      {R"({"title": "S", "url": "https://s.test", "s3": "bucket"})", "s3://"},
      {R"({"title": "S", "url": "https://s.test", "publishers": ["nobody-known"]})", "publishers"}};
  for (const auto& [section, error] : mistakes) {
    const api::Answer refused =
        team.call("POST", "//apply", {{"status_page", json::parse(section)}});
    EXPECT_EQ(refused.status, 400) << section;
    EXPECT_THAT(refused.reply.body, HasSubstr(error));
  }
}

TEST(StatusApi, OrdersComponentsByPositionAndThenByName) {
  Publishers team(json{{"components", {{"roles", "Access"}, {"z", {{"position", 1}}}}}});
  std::vector<std::string> names;
  const json page = team.read("/status")["page"];
  for (const json& one : page["components"]) names.push_back(one["name"]);
  EXPECT_THAT(names, ElementsAre("z", "Access", "API", "Website"));
  EXPECT_THAT(team.doctor("status-page-not-served"), HasSubstr("status.listen"));
}

TEST(StatusApi, RefusesAMistakeAndPublishesNothing) {
  Publishers team;
  const std::string soon = slack::timestamp_text(team.now() + 1h);
  const std::pair<json, const char*> mistakes[] = {
      {{{"title", nullptr}}, "title: is required"},
      {{{"body", " \n"}}, "body: is required"},
      {{{"body", std::string(3001, 'x')}}, "at most 3000"},
      {{{"status", "down"}}, "investigating, identified"},
      {{{"components", {{"apu", "major_outage"}}}}, "the page has api, web"},
      {{{"components", {{"api", "broken"}}}}, "partial_outage"},
      {{{"components", {"api"}}}, "such as"},
      {{{"text", "b"}}, "text"},
      {{{"at", soon}}, "in the future"},
      {{{"status", "scheduled"}}, "scheduled_for: is required"},
      {{{"scheduled_for", soon}, {"scheduled_until", soon}}, "after the start"},
      {{{"status", "identified"}, {"scheduled_for", soon}}, "only a maintenance"}};
  for (const auto& [change, error] : mistakes) {
    json body{{"title", "a"}, {"body", "b"}};
    body.merge_patch(change);
    const api::Answer answer = team.call("POST", kIncidents, body);
    EXPECT_EQ(answer.status, 400) << change;
    EXPECT_THAT(answer.reply.body, HasSubstr(error));
  }
  const json preview =
      team.write("POST", kIncidents, {{"title", "a"}, {"body", "b"}, {"preview", true}});
  EXPECT_EQ(preview["incident"]["updates"][0]["body"], "b");
  EXPECT_THAT(team.read(kIncidents)["incidents"], IsEmpty());
  EXPECT_EQ(team.call("GET", std::string(kIncidents) + "/0123456789ab").status, 404);
}

TEST(StatusApi, AppliesARetryOnceAndNeverRestoresAWithdrawnUpdate) {
  Publishers team;
  const std::string incident = team.publish(json::object(), {.key = "first"});
  EXPECT_EQ(team.publish(json::object(), {.peer = 1, .key = "first"}), incident);
  EXPECT_EQ(team.call("POST", kIncidents, {{"title", "a"}, {"body", "b"}}, {.key = "first"}).status,
            422);
  team.split_off(2);
  const json secret{{"body", "hunter2"}, {"title", "hunter2"}};
  const json shown = team.update(incident, secret, {.key = "second"});
  ASSERT_THAT(shown["updates"], SizeIs(2));
  team.write("DELETE", incident + "/updates/" + shown["updates"][0]["id"].get<std::string>(), {});
  team.run(2s);
  team.update(incident, secret, {.peer = 2, .key = "second"});
  team.cluster.heal();
  team.run(20s);
  for (std::size_t peer = 0; peer < 3; ++peer)
    EXPECT_THAT(team.files_with("hunter2", peer), IsEmpty());
  EXPECT_EQ(team.read(incident)["incident"]["title"], "Errors");
  EXPECT_EQ(team.write("DELETE", incident, {})["incident"], nullptr);
  EXPECT_THAT(team.files_with("Errors"), IsEmpty());
  EXPECT_THAT(team.visit(page_of(incident)).body, HasSubstr("has been withdrawn"));
  EXPECT_EQ(team.statuspage("status")["status"]["indicator"], "none");
}

TEST(StatusApi, OnlyPublishersMayPublishCorrectOrWithdraw) {
  Publishers team;
  team.ir("declare Down <@U2>");
  const api::Via ann{team.sign_in_from_slack("U1")};
  const api::Via bob{team.sign_in_from_slack("U2")};
  const api::Via cy{team.sign_in_from_slack("U3")};
  const api::Via guest{team.sign_in_from_slack("U4")};
  const json body{{"title", "a"}, {"body", "b"}};
  EXPECT_EQ(team.call("POST", kIncidents, body, guest).status, 403);
  const std::string unlinked = team.publish(json::object(), cy);
  team.declare_page({{"publishers", {"lead", "U1"}}});
  const api::Answer refused = team.call("POST", kIncidents, body, cy);
  EXPECT_EQ(refused.status, 403);
  EXPECT_THAT(refused.reply.body, AllOf(HasSubstr("Ann"), HasSubstr("the incident's lead")));
  EXPECT_EQ(team.call("DELETE", unlinked, {}, cy).status, 403);
  EXPECT_EQ(team.call("POST", unlinked + "/updates", body, bob).status, 403);
  EXPECT_EQ(team.read(std::string(kIncidents) + "?source=T1/C1", bob)["may_publish"], true);
  const std::string linked = team.publish({{"source", "T1/C1"}}, bob);
  EXPECT_EQ(team.update(linked, body, ann)["updates"][0]["by"]["name"], "Ann");
  EXPECT_THAT(team.ir("timeline"), HasSubstr("<@U1> published on the status page: “b”"));
  const std::string update =
      linked + "/updates/" + team.read(linked)["incident"]["updates"][0]["id"].get<std::string>();
  EXPECT_EQ(team.call("PATCH", update, {{"body", "c"}}, cy).status, 403);
  team.write("PATCH", update, {{"body", "c"}}, bob);
  EXPECT_THAT(team.ir("timeline"),
              HasSubstr("<@U2> published on the status page: “Correction: c”"));
}

TEST(StatusApi, RevealsNoPrivateIncidentAndGrantsNoAccessToIt) {
  Publishers team;
  team.slack.directory().add({"C1", "secret", true, {"U1", slack::fake::kBotUserId}});
  team.ir("declare Breach");
  team.run();
  const api::Via bob{team.sign_in_from_slack("U2")};
  EXPECT_EQ(team.call("POST", kIncidents, {{"title", "a"}, {"body", "b"}, {"source", "T1/C1"}}, bob)
                .status,
            404);
  const std::string incident = team.publish({{"source", "T1/C1"}});
  EXPECT_EQ(team.update(incident, {{"body", "More."}}, bob)["source"], nullptr);
  EXPECT_EQ(team.call("GET", "/incidents/T1/C1", {}, bob).status, 404);
}

TEST(StatusApi, ReportsAnOpenIncidentThatLacksAnUpdate) {
  Publishers team(json{{"remind_after", "1m"}});
  const std::string incident = team.publish();
  EXPECT_EQ(team.doctor("status-page-stale"), "");
  team.run(61s);
  EXPECT_THAT(team.doctor("status-page-stale"), HasSubstr(page_of(incident)));
  EXPECT_THAT(team.metrics(), HasSubstr("muster_status_incidents_stale 1"));
  EXPECT_EQ(team.update(incident, {{"body", "Still looking."}})["stale"], false);
  EXPECT_EQ(team.doctor("status-page-stale"), "");
}

}  // namespace
}  // namespace tests::status
