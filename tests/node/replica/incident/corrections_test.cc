// Corrections to an incident's times, notes and mark, in Slack and through the API.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/base/text/calendar.h"
#include "tests/node/replica/api/client.h"

namespace tests::incident {
namespace {

using nlohmann::json;

struct Corrections : testing::Test {
  Corrections() { team.ir("declare Checkout is down sev 1"); }

  json incident() { return team.read(path); }
  json timeline() { return team.read(path + "/timeline")["timeline"]; }
  [[nodiscard]] std::string ago(std::chrono::seconds time) const {
    return slack::timestamp_text(team.now() - time);
  }
  std::string refusal(const json& body, int status = 422) {
    const api::Answer answer = team.call("PATCH", path, body);
    EXPECT_EQ(answer.status, status) << body;
    return answer.body.value("error", "");
  }

  api::ApiTeam team;
  const std::string path = "/incidents/T1/C1";
};

TEST_F(Corrections, KeyTimesAreReadInTheSendersZoneAndReachEveryReport) {
  team.configure("models/repair",
                 R"*({"events": "incident.resolved", "aggregate": "max(since_started)"})*");
  team.slack.users().add({.id = "U5", .time_zone = "Asia/Kolkata", .utc_offset = 5h + 30min});
  const std::string declared = incident()["declared_at"];
  const auto start = std::chrono::floor<std::chrono::minutes>(team.now() - 2h);
  const std::string clock = slack::timestamp_text(start + 5h + 30min).substr(11, 5);
  EXPECT_THAT(team.ir("started " + clock, "U5", 1), HasSubstr("moved the start from <!date^"));
  team.ir("detected 90m ago");
  team.write("PATCH", path, {{"resolved_at", slack::timestamp_text(start + 100min)}});
  team.run();
  EXPECT_EQ(incident()["started_at"], slack::timestamp_text(start));
  EXPECT_EQ(incident()["declared_at"], declared);
  EXPECT_THAT(team.boards().back(), HasSubstr("Resolved after 1 h 40 min"));
  EXPECT_THAT(team.ir("stats"), HasSubstr("Time to resolve: median 1 h 40 min"));
  EXPECT_EQ(team.get("/models/repair")["rows"][0]["max_since_started"], 6000);
  EXPECT_THAT(team.exported(), AllOf(HasSubstr("**Detected:**"),
                                     HasSubstr("1 h 40 min (investigating 1 h 40 min)")));
  const json events = json::parse(team.exported("json"))["events"];
  const auto moved = std::ranges::find(events, "incident.start_corrected",
                                       [](const json& event) { return event["type"]; });
  ASSERT_NE(moved, events.end());
  EXPECT_EQ((*moved)["old"], declared);
  EXPECT_EQ((*moved)["new"], slack::timestamp_text(start));
}

TEST_F(Corrections, ImpossibleTimesChangeNothing) {
  EXPECT_THAT(team.ir("resolved 20m ago"), HasSubstr("resolved before it started"));
  EXPECT_EQ(incident()["state"], "open");
  EXPECT_THAT(team.ir("started " + ago(-1h).substr(11, 5) + " UTC"), HasSubstr("in the future"));
  EXPECT_THAT(team.ir("started 5m ago", "U1", 0, "C2"), HasSubstr("No incident has been declared"));
  team.rate_limited = "users.info";
  EXPECT_THAT(team.ir("started 9:00", "U3"), HasSubstr("don't know your time zone"));
  EXPECT_THAT(refusal({{"started_at", ago(1h)}, {"detected_at", ago(2h)}}), HasSubstr("before it"));
  EXPECT_THAT(refusal({{"phase", "monitoring"}, {"resolved_at", ago(0s)}}, 400),
              HasSubstr("phase"));
  EXPECT_THAT(refusal({{"started_at", "noon"}}, 400), HasSubstr("started_at"));
  EXPECT_EQ(incident()["started_at"], incident()["declared_at"]);
  EXPECT_THAT(team.ir("resolved 20m ago\nstarted 1h ago"), HasSubstr("resolved the incident"));
  team.write("PATCH", path, {{"started_at", nullptr}, {"resolved_at", nullptr}});
  EXPECT_EQ(incident()["started_at"], incident()["declared_at"]);
}

TEST_F(Corrections, UndoingAReopeningRestoresTheTimeOfTheResolution) {
  team.run(120s);
  team.ir("resolve");
  const json resolved = incident()["resolved_at"];
  for (int round = 0; round < 2; ++round) {
    team.run(300s);
    team.ir("reopen");
    team.run(60s);
    team.ir("undo", "U1", 1);
    EXPECT_EQ(incident()["resolved_at"], resolved);
  }
  team.run();
  EXPECT_THAT(team.boards().back(), HasSubstr("Resolved after 2 min"));
  EXPECT_THAT(team.exported(), HasSubstr("**Duration:** 2 min"));
  EXPECT_THAT(team.ir("stats"), HasSubstr("Time to resolve: median 2 min"));
  team.ir("reopen");
  const std::string now = ago(0s);
  team.ir("resolve");
  EXPECT_EQ(incident()["resolved_at"], now);
}

TEST_F(Corrections, NotesCanBeBackdatedEditedAndRemoved) {
  team.ir("note the disk of db-3 is full");
  team.ir("note 20m ago: deploy 4127 went out", "U2");
  EXPECT_THAT(timeline()[0]["text"], HasSubstr("deploy 4127 went out” (added later)"));
  EXPECT_THAT(team.ir("edit note 1: the disk of db-4 is full", "U2"),
              HasSubstr("changed the note"));
  EXPECT_THAT(team.ir("undo"), HasSubstr("edited that note since"));
  EXPECT_THAT(team.exported(),
              AllOf(HasSubstr("db-4 is full” (edited by"), Not(HasSubstr("db-3"))));
  EXPECT_THAT(team.exported("json"), HasSubstr(R"("old": "the disk of db-3 is full")"));
  team.press(team.ir("notes"), "Remove note 2");
  EXPECT_THAT(team.ir("timeline"), Not(HasSubstr("4127")));
  EXPECT_THAT(team.ir("edit note 2: x"), HasSubstr("has been removed"));
  EXPECT_THAT(team.ir("remove note 3"), HasSubstr("no such note"));
  team.ir("undo");
  EXPECT_THAT(timeline()[0]["text"], HasSubstr("4127"));
}

TEST_F(Corrections, ATimeThatOnlyBeginsANoteMovesItOnlyIfThatIsPlausible) {
  const auto clock = [&](std::chrono::seconds time) { return ago(time).substr(11, 5) + " UTC"; };
  team.ir("note at " + clock(30min) + " we restarted it");
  EXPECT_EQ(timeline().front()["note"]["text"], "we restarted it");
  for (const std::string& time : {clock(-1h), clock(-8h)}) {
    team.ir("note at " + time + " the certificate expires");
    EXPECT_EQ(timeline().back()["note"]["text"], "at " + time + " the certificate expires");
  }
  team.press(team.ir("note at " + clock(-1h) + ": vendor call"), "Add it without the time");
  EXPECT_EQ(timeline().back()["note"]["text"], "vendor call");
}

TEST_F(Corrections, NotesThroughTheApi) {
  const std::string at = ago(1h);
  team.write("POST", path + "/timeline", {{"text", "first <error>"}, {"at", at}});
  EXPECT_EQ(timeline()[0]["at"], at);
  const std::string note = path + "/timeline/" + timeline()[0]["note"]["id"].get<std::string>();
  team.write("PATCH", note, {{"text", "first <timeout>"}});
  EXPECT_EQ(timeline()[0]["note"]["text"], "first <timeout>");
  EXPECT_EQ(team.call("DELETE", note, {}, {team.grant("auditor", "reader")}).status, 403);
  EXPECT_EQ(team.write("DELETE", note, {})["changed"], true);
  EXPECT_EQ(team.write("DELETE", note, {})["changed"], false);
  EXPECT_EQ(timeline().size(), 1);
  EXPECT_EQ(team.call("PATCH", path + "/timeline/1", {{"text", "x"}}).status, 404);
  EXPECT_EQ(team.call("POST", path + "/timeline", {{"text", "x"}, {"at", ago(-1h)}}).status, 422);
}

TEST_F(Corrections, MarkedIncidentsStayOutOfStatisticsAndModels) {
  team.configure("models/declared", R"({"events": "incident.declared", "aggregate": "count"})");
  team.ir("declare Payments fail", "U2", 0, "C2");
  team.ir("declare Disk full", "U2", 0, "C3");
  const auto counted = [&] {
    team.run();
    return team.get("/models/declared")["rows"][0]["count"];
  };
  EXPECT_EQ(counted(), 3);
  team.ir("duplicate of <#C1|incidents>", "U2", 0, "C2");
  team.ir("false alarm", "U2", 0, "C3");
  EXPECT_EQ(counted(), 1);
  EXPECT_THAT(team.ir("stats"), HasSubstr("*1 incident in"));
  EXPECT_EQ(team.read("/incidents/T1/C2")["duplicate_of"], "T1/C1");
  EXPECT_EQ(team.read("/incidents/T1/C3")["state"], "resolved");
  EXPECT_EQ(team.write("PATCH", path, {{"mark", "drill"}})["incident"]["state"], "open");
  EXPECT_EQ(counted(), 0);
  EXPECT_THAT(team.boards().back(), HasSubstr("Drill · SEV1"));
  team.write("PATCH", path, {{"mark", nullptr}});
  team.ir("undo", "U2", 0, "C3");
  EXPECT_EQ(counted(), 2);
  EXPECT_EQ(team.read("/incidents/T1/C3")["state"], "open");
  EXPECT_THAT(team.boards("C2").back(), HasSubstr("a duplicate of an incident in <#C1>"));
  EXPECT_THAT(team.ir("duplicate of <#C2>"), HasSubstr("a duplicate of itself"));
  team.ir("reopen", "U2", 0, "C2");
  EXPECT_EQ(counted(), 3);
}

TEST_F(Corrections, ADuplicateNamesAnotherIncidentThatTheSenderMaySee) {
  const std::string secret = team.declare({{"title", "Data leak"}, {"private", true}});
  team.run();
  const std::string id = team.read(secret)["id"];
  for (const std::string& original : {id, std::string("T1/C7"), std::string("previous")}) {
    EXPECT_THAT(team.ir("duplicate of " + original), HasSubstr("no such incident")) << original;
  }
  EXPECT_THAT(team.ir("duplicate of <#C1>"), HasSubstr("of itself"));
  EXPECT_THAT(refusal({{"mark", "duplicate"}}, 400), HasSubstr("duplicate_of"));
  EXPECT_EQ(team.write("PATCH", path, {{"duplicate_of", id}})["incident"]["mark"], "duplicate");
}

TEST_F(Corrections, CannotBeMadeWithAButton) {
  std::string reply = team.ir("declare Cart is down");
  const std::string_view title = "i/title";
  reply.replace(reply.find(title), title.size(), "i/started");
  EXPECT_THAT(team.press(reply, "Rename this one"),
              testing::HasSubstr("A button cannot make that change"));
}

}  // namespace
}  // namespace tests::incident
