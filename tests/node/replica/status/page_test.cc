#include "slack/base/text/calendar.h"
#include "tests/node/replica/status/publishers.h"

namespace tests::status {
namespace {

std::string from_now(const Publishers& team, std::chrono::seconds offset) {
  return slack::timestamp_text(team.now() + offset);
}

std::size_t times_in(const std::string& text, const std::string& part) {
  std::size_t count = 0;
  for (std::size_t at = 0; (at = text.find(part, at)) != text.npos; ++at) ++count;
  return count;
}

TEST(StatusPage, EveryPeerServesTheSameFilesAndNothingElse) {
  Publishers team;
  const std::string incident = team.publish();
  team.run(1s);
  const auto files = team.files();
  EXPECT_THAT(files, SizeIs(15));
  for (std::size_t peer = 0; peer < 3; ++peer) {
    for (const auto& [path, content] : files) EXPECT_EQ(team.visit('/' + path, peer).body, content);
  }
  EXPECT_THAT(team.visit("/?utm=%zz").body,
              AllOf(HasSubstr("Partial System Outage"), HasSubstr("We are looking."),
                    Not(HasSubstr("<script"))));
  EXPECT_EQ(team.visit("/history").body, files.at("history.html"));
  for (const char* path : {"/healthz", "/readyz", "/metrics", "/status", "/ui/", "/slack/events",
                           "/api/v1/status", "/api/v1/incidents", "/paging/ack", "/../status"}) {
    node::HttpRequest request = ReplicaCluster::get(path);
    request.listener = node::Listener::kStatus;
    EXPECT_EQ(team.cluster.ask(0, request).status, 404) << path;
    request.method = "POST";
    EXPECT_EQ(team.cluster.ask(0, request).status, 405) << path;
  }
  for (const auto listener : {node::Listener::kPublic, node::Listener::kAdmin})
    EXPECT_EQ(team.cluster.ask(0, ReplicaCluster::get(page_of(incident), listener)).status, 404);
}

TEST(StatusPage, CanBeCachedAndRevalidatedOnAnyPeer) {
  Publishers team;
  const node::HttpReply first = team.visit("/");
  EXPECT_THAT(app::header_of(first, "Cache-Control"), HasSubstr("public, max-age="));
  node::HttpRequest again = ReplicaCluster::get("/", node::Listener::kStatus);
  again.other_headers = {{"if-none-match", "W/" + app::header_of(first, "ETag")}};
  EXPECT_EQ(team.cluster.ask(1, again).status, 304);
  team.publish();
  EXPECT_EQ(team.cluster.ask(1, again).status, 200);
}

TEST(StatusPage, IsNeverGreenWhileAnIncidentIsOpen) {
  Publishers team;
  const auto indicator = [&] { return team.statuspage("status")["status"]["indicator"]; };
  EXPECT_EQ(indicator(), "none");
  const std::string vague = team.publish({{"components", nullptr}});
  EXPECT_EQ(indicator(), "minor");
  const std::string outage = team.publish();
  EXPECT_EQ(indicator(), "major");
  team.update(vague, {{"body", "All down."},
                      {"components", {{"api", "partial"}, {"Website", "Major outage"}}}});
  EXPECT_EQ(indicator(), "critical");
  team.update(outage, {{"body", "Fixed."}, {"status", "Resolved"}});
  EXPECT_EQ(team.statuspage("components")["components"][0]["status"], "partial_outage");
  team.update(vague, {{"body", "Fixed."}, {"status", "resolved"}});
  EXPECT_EQ(indicator(), "none");
  EXPECT_THAT(team.statuspage("incidents/unresolved")["incidents"], IsEmpty());
  EXPECT_THAT(team.statuspage("incidents")["incidents"], SizeIs(2));
}

TEST(StatusPage, ShowsNinetyDaysOfEachComponent) {
  Publishers team(json{{"components", {{"web", {{"since", "2020-01-01"}}}}}});
  const auto outage = [&](std::chrono::hours ago, std::chrono::hours length, const char* state) {
    const std::string incident =
        team.publish({{"at", from_now(team, -ago)}, {"components", {{"api", state}}}});
    team.update(incident,
                {{"at", from_now(team, length - ago)}, {"status", "resolved"}, {"body", "Over."}});
  };
  outage(24h * 400, 48h, "major_outage");
  outage(24h * 30, 24h, "major_outage");
  outage(24h * 30, 12h, "major_outage");  // It overlaps, so it costs nothing more.
  outage(24h * 10, 24h, "partial_outage");
  const std::string page = team.visit("/").body;
  // The test's clock shows 14:13 UTC, so each outage touches two days. 1.3 of 89.6 days are lost.
  EXPECT_EQ(times_in(page, ": Major outage\""), 2U);
  EXPECT_EQ(times_in(page, ": Partial outage\""), 2U);
  EXPECT_EQ(times_in(page, ": no incident\""), 2 * 90U - 4);
  EXPECT_THAT(page, AllOf(HasSubstr("98.54% uptime"), HasSubstr("100.00% uptime")));
  EXPECT_EQ(times_in(team.visit("/history.html").body, ">Errors<"), 3U);
  EXPECT_EQ(times_in(team.visit("/history-2025.html").body, ">Errors<"), 1U);
}

TEST(StatusPage, MaintenanceBeginsAndEndsByItselfUnlessAPersonTakesOver) {
  Publishers team;
  const json plan{{"status", nullptr},
                  {"components", {"web"}},
                  {"scheduled_for", from_now(team, 60s)},
                  {"scheduled_until", from_now(team, 120s)}};
  const std::string automatic = team.publish(plan);
  const auto listed = [&](const std::string& name) {
    return team.statuspage("scheduled-maintenances/" + name)["scheduled_maintenances"].size();
  };
  EXPECT_EQ(listed("upcoming"), 1U);
  EXPECT_THAT(team.visit("/").body,
              AllOf(HasSubstr("Planned maintenance"), HasSubstr("All Systems")));
  EXPECT_THAT(team.visit(page_of(automatic)).body, Not(HasSubstr("In progress")));
  const std::string manual = team.publish(plan);
  team.run(70s);
  EXPECT_EQ(listed("active"), 2U);
  EXPECT_THAT(team.visit(page_of(automatic)).body, HasSubstr("In progress"));
  team.update(manual, {{"status", "in progress"}, {"body", "This takes longer."}});
  team.run(60s);
  EXPECT_EQ(team.read(automatic)["incident"]["status"], "completed");
  EXPECT_EQ(team.statuspage("components")["components"][1]["status"], "under_maintenance");
  team.update(manual, {{"status", "completed"}, {"body", "Done."}});
  EXPECT_EQ(listed("active") + listed("upcoming"), 0U);
  EXPECT_THAT(team.statuspage("incidents")["incidents"], IsEmpty());
}

TEST(StatusPage, ClaimsNothingAboutTheTimeBeforeAComponentExisted) {
  Publishers team;
  EXPECT_EQ(times_in(team.visit("/").body, ": no data\""), 2 * 89U);
  EXPECT_THAT(team.visit("/").body, AllOf(HasSubstr("No data yet"), Not(HasSubstr("% uptime"))));
  const json first = team.statuspage("components")["components"][0];
  EXPECT_EQ(first["start_date"], "2026-09-21");
  team.run(5s);
  team.declare_page({{"components", {{"zoo", "Zoo"}}}});
  const json later = team.statuspage("components", 2)["components"];
  EXPECT_EQ(later[0]["created_at"], first["created_at"]);
  EXPECT_GT(later[2]["created_at"], first["created_at"]);
  EXPECT_THAT(team.visit("/", 2).body, HasSubstr("100.00% uptime since Mon 21 Sep 2026"));
}

TEST(StatusPage, ACorrectionChangesOnlyWords) {
  Publishers team(json{{"components", {{"api", {{"since", "2020-01-01"}}}}}});
  const std::string incident =
      team.publish({{"at", from_now(team, -48h)}, {"title", "Erors"}, {"body", "Teh API fails."}});
  const json before = team.update(
      incident, {{"at", from_now(team, -24h)}, {"status", "resolved"}, {"body", "Over."}});
  const auto update = [&](std::size_t index) {
    return incident + "/updates/" + before["updates"][index]["id"].get<std::string>();
  };
  json expected = before;
  expected["title"] = "Errors";
  expected["updates"][1]["body"] = "The API fails.";
  EXPECT_EQ(team.write("PATCH", update(1),
                       {{"title", "Errors"}, {"body", " The API fails.\r\n"}})["incident"],
            expected);
  EXPECT_THAT(team.visit("/").body, HasSubstr("98.88% uptime in 90 days"));
  EXPECT_THAT(team.files_with("Teh"), IsEmpty());
  for (const json& body : {json::object(), json{{"body", " "}}, json{{"status", "resolved"}}})
    EXPECT_EQ(team.call("PATCH", update(1), body).status, 400) << body;

  team.split_off(2);
  team.write("DELETE", update(0), nullptr);
  EXPECT_EQ(team.call("PATCH", update(0), {{"body", "Late."}}).status, 409);
  team.write("PATCH", update(0), {{"body", "Late."}}, {.peer = 2});
  team.cluster.heal();
  team.run(20s);
  EXPECT_THAT(team.files_with("Late.", 2), IsEmpty());
  EXPECT_THAT(team.files_with("Erors", 2), IsEmpty());
}

TEST(StatusPage, AnnouncesEachStageOfAMaintenance) {
  Publishers team;
  const std::string end = from_now(team, 20s);
  const std::string work = team.publish({{"status", nullptr},
                                         {"components", {"web"}},
                                         {"scheduled_for", from_now(team, 10s)},
                                         {"scheduled_until", end}});
  team.run(12s);
  EXPECT_EQ(team.statuspage("status")["status"]["indicator"], "maintenance");
  team.update(work, {{"body", "Halfway."}});
  team.run(12s);
  EXPECT_THAT(team.visit("/history.atom").body,
              HasSubstr("<published>" + end + "</published><updated>" + end));
  EXPECT_THAT(team.visit("/history.rss").body, HasSubstr("The maintenance has ended."));
  team.update(work, {{"status", "completed"}, {"body", "It went well."}});
  const json shown = team.statuspage("scheduled-maintenances")["scheduled_maintenances"][0];
  std::vector<std::string> stages;
  for (const json& one : shown["incident_updates"]) stages.push_back(one["status"]);
  EXPECT_THAT(stages,
              ElementsAre("completed", "completed", "in_progress", "in_progress", "scheduled"));
  EXPECT_EQ(shown["resolved_at"], end);
}

TEST(StatusPage, WorkThatBeginsEarlyKeepsItsPlannedTime) {
  Publishers team;
  const std::string start = from_now(team, 1h);
  const std::string work = team.publish(
      {{"status", nullptr}, {"scheduled_for", start}, {"scheduled_until", from_now(team, 2h)}});
  const json begun = team.update(work, {{"status", "in_progress"}, {"body", "We begin."}});
  EXPECT_EQ(begun["scheduled_for"], start);
  EXPECT_EQ(team.read(work)["incident"], begun);
  EXPECT_EQ(team.statuspage("summary")["scheduled_maintenances"][0]["started_at"],
            begun["updates"][0]["at"]);
}

TEST(StatusPage, ShowsDaysAndTimesInItsZone) {
  Publishers team(json{{"zone", "Australia/Sydney"}});
  const std::string incident = team.publish({{"at", "2026-09-10T08:00:00+10:00"}});
  team.update(incident,
              {{"at", "2026-09-10T09:00:00+10:00"}, {"status", "resolved"}, {"body", "Over."}});
  EXPECT_THAT(team.visit("/").body, AllOf(HasSubstr("Thu 10 Sep 2026: Major outage"),
                                          HasSubstr("Thu 10 Sep 2026 08:00 UTC+10")));
  const json page{{"title", "a"}, {"url", "https://status.test"}, {"zone", "Sydney"}};
  EXPECT_THAT(team.call("POST", "//apply", {{"status_page", page}}).body.dump(),
              HasSubstr("does not know the time zone"));
}

TEST(StatusPage, HasLinksAndReloadsUnlessTheReaderStopsIt) {
  Publishers team;
  const std::string incident =
      team.publish({{"body", "Help (https://example.com/help?a&b). “https://b.test”"}});
  for (const std::string& path : {std::string("/"), page_of(incident)}) {
    EXPECT_THAT(team.visit(path).body,
                AllOf(HasSubstr(R"((<a href="https://example.com/help?a&#38;b">)"),
                      HasSubstr("</a>)."), HasSubstr("b.test</a>”"),
                      HasSubstr(R"(http-equiv="refresh")"), HasSubstr("paused.html")));
  }
  EXPECT_THAT(team.visit("/paused.html").body, AllOf(HasSubstr("Help"), Not(HasSubstr("refresh"))));
}

TEST(StatusPage, KeepsTheUpdatesOfBothSidesOfAPartition) {
  Publishers team;
  team.ir("declare Down");
  team.split_off(2);
  const std::string incident = team.publish({{"source", "T1/C1"}, {"body", "Left."}});
  team.run(2s);
  EXPECT_EQ(team.publish({{"source", "T1/C1"},
                          {"body", "Right."},
                          {"status", "identified"},
                          {"components", {{"api", nullptr}, {"web", "degraded"}}}},
                         {.peer = 2}),
            incident);
  team.cluster.heal();
  team.run(20s);
  for (std::size_t peer = 0; peer < 3; ++peer) {
    const json summary = team.statuspage("summary", peer);
    ASSERT_THAT(summary["incidents"], SizeIs(1));
    const json& updates = summary["incidents"][0]["incident_updates"];
    ASSERT_THAT(updates, SizeIs(2));
    EXPECT_EQ(updates[0]["body"], "Right.");
    EXPECT_EQ(summary["components"][0]["status"], "major_outage");
    EXPECT_EQ(summary["components"][1]["status"], "degraded_performance");
  }
}

TEST(StatusPage, AnUpdateFollowsOneThatAWrongClockHasDated) {
  Publishers team;
  team.split_off(2);
  team.cluster.set_ahead(2, 24h * 400);
  team.run(40s);
  const std::string incident = team.publish(json::object(), {.peer = 2});
  team.cluster.set_ahead(2, 0s);
  team.cluster.heal();
  team.run(40s);
  EXPECT_EQ(team.statuspage("status")["status"]["indicator"], "major");
  team.update(incident, {{"status", "resolved"}, {"body", "Over."}});
  EXPECT_EQ(team.statuspage("status")["status"]["indicator"], "none");
  EXPECT_THAT(team.visit("/").body, Not(HasSubstr("2027")));
}

TEST(StatusPage, KeepsMarkupAsText) {
  const std::string markup = "<b x=\"1\">'*a*' &amp; ]]> </title>";
  Publishers team(
      {{"title", markup}, {"components", {{"web", {{"name", markup}, {"description", markup}}}}}});
  const std::string incident = team.publish({{"title", markup + "\r\n\x01"},
                                             {"body", markup + "\r\n\uFFFF\x0B<script>"},
                                             {"components", {{"web", "major"}}}});
  for (const auto& [path, content] : team.files()) {
    if (path.ends_with(".json")) continue;
    EXPECT_THAT(content, Not(testing::ContainsRegex("<b |<script|]]>|\x01|\x0B|\r|\uFFFF")))
        << path;
  }
  EXPECT_THAT(team.visit(page_of(incident)).body,
              AllOf(HasSubstr("&#60;b x=&#34;1&#34;&#62;"), HasSubstr("&#38;amp;"),
                    HasSubstr("<br>&#60;script")));
  EXPECT_THAT(team.visit("/history.atom").body, HasSubstr("&#60;br&#62;&#38;#60;script"));
  const json listed = team.statuspage("incidents")["incidents"][0];
  EXPECT_EQ(listed["name"], markup);
  EXPECT_EQ(listed["incident_updates"][0]["body"], markup + "\n<script>");
}

TEST(StatusPage, HasNoInternalText) {
  Publishers team(
      json{{"s3", "s3://personas/marker-folder"}, {"publishers", {"anyone", "UMARKER1"}}});
  team.slack.users().add({.id = "UMARKER1", .name = "marker", .real_name = "Marker"});
  team.slack.directory().add({"C1", "marker", false, {"UMARKER1", slack::fake::kBotUserId}});
  team.configure(
      "settings",
      R"({"severities": [{"name": "marker", "label": "Marker", "description": "marker"}]})");
  team.configure("playbooks/marker", R"({"tasks": ["marker"]})");
  const std::string alert =
      "/incidents/" + team.write("POST", "/alerts/alertmanager", json::parse(R"({
    "groupKey": "marker", "groupLabels": {"alertname": "marker"},
    "externalURL": "https://marker.test",
    "alerts": [{"status": "firing", "labels": {"alertname": "marker", "host": "marker"},
                "annotations": {"summary": "marker"}, "startsAt": "2026-09-21T14:00:00Z"}]})"))
                          ["incident"]
                              .get<std::string>();
  team.write("POST", "/maintenance",
             {{"match", {{"host", "marker"}}}, {"duration", "1h"}, {"comment", "marker"}});
  for (const char* text :
       {"declare marker sev marker <@UMARKER1>", "add marker", "note marker", "update: marker",
        "role marker", "call https://marker.test", "playbook marker", "impact: marker"}) {
    EXPECT_THAT(team.ir(text, "UMARKER1"), Not(HasSubstr("othing"))) << text;
  }
  EXPECT_THAT(team.press(team.ir("publish: From Slack.", "UMARKER1"), "Publish", "UMARKER1"),
              HasSubstr("Published"));
  const api::Via token{team.grant("marker", "operator")};
  team.publish({{"source", alert.substr(std::string_view("/incidents/").size())}}, token);
  team.publish({{"source", "T1/C1"}}, token);
  team.run(10s);
  ASSERT_THAT(team.statuspage("incidents")["incidents"], SizeIs(2));
  ASSERT_THAT(team.files_with("From Slack."), Not(IsEmpty()));
  std::map<std::string, std::string> all = team.files();
  ASSERT_THAT(team.bucket.objects, SizeIs(all.size() + 1));
  all.insert(team.bucket.objects.begin(), team.bucket.objects.end());
  all["404"] = team.visit("/missing").body;
  for (const auto& [path, content] : all) {
    EXPECT_THAT(content, Not(testing::ContainsRegex("marker|Marker|MARKER|T1/|C1|default/")))
        << path;
  }
}

}  // namespace
}  // namespace tests::status
