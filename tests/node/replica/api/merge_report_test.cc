// What becomes of commands on two sides of a partition, and who is told.
#include "slack/domain/incident/model/work_marks.h"
#include "tests/node/replica/services/shop.h"

namespace tests::api {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

struct ApiMergeReport : testing::Test {
  ApiMergeReport() {
    team.ir("declare sev2 Split brain");
    team.ir("add restart it");
    team.run(5s);
  }

  // Ann types on one side, and then `user` on the other.
  void apart(const std::string& first, const std::string& second, const std::string& user = "U2") {
    team.split_off(2);
    team.ir(first);
    team.run(2s);
    team.ir(second, user, 2);
    heal();
  }
  void heal() {
    team.cluster.heal();
    team.run(30s);
  }
  json shown() { return team.read(path); }
  json choice(const char* label) {
    return {{"id", shown()["merge_report"].at(0)["id"]}, {"choice", label}};
  }
  json choose(const char* label) {
    return team.write("POST", path + "/merge-report", choice(label))["incident"];
  }

  ApiTeam team;
  const std::string path = "/incidents/T1/C1";
};

TEST_F(ApiMergeReport, WithoutAFaultARepeatedCommandLeavesNoTrace) {
  team.ir("resolve");
  team.run(5s);
  json before = shown();
  const json timeline = team.read(path + "/timeline");
  for (const char* text : {"resolve", "sev 2", "reopen 1", "drop 1", "restore 1"})
    team.ir(text, "U2", 1);
  team.run(30s);
  json after = shown();
  before.erase("version");
  after.erase("version");
  EXPECT_EQ(after, before);
  EXPECT_EQ(team.read(path + "/timeline"), timeline);
  EXPECT_THAT(team.posts("merge"), IsEmpty());
}

TEST_F(ApiMergeReport, WithoutAFaultARepeatedCommandUndoesNothingThatFollows) {
  for (const char* text : {"sev 2", "sev 3", "reassign 1 <@U2>", "take 1", "reopen", "resolve"})
    team.ir(text);
  team.run(30s);
  EXPECT_THAT(team.ir(""), AllOf(HasSubstr("SEV3"), HasSubstr("Resolved")));
  EXPECT_EQ(shown()["tasks"][0]["assignees"].size(), 2);
  EXPECT_THAT(team.posts("merge"), IsEmpty());
}

TEST_F(ApiMergeReport, AnUndoneReassignmentUnassignsNobody) {
  team.split_off(2);
  team.ir("take 1", "U2", 2);
  team.run(2s);
  team.press(team.ir("reassign 1 <@U3>"), "Undo");
  heal();
  EXPECT_EQ(shown()["tasks"][0]["assignees"].size(), 1);
  EXPECT_THAT(team.ir("list"), AllOf(HasSubstr("<@U2>"), Not(HasSubstr("2 values"))));
}

TEST_F(ApiMergeReport, ARepeatedValueConflictsWithAnotherPersonsEarlierChange) {
  apart("sev 1", "sev 2");
  EXPECT_THAT(team.posts("merge"),
              ElementsAre(HasSubstr("SEV2 by <@U2> (shown) and SEV1 by <@U1>")));
  team.stop_until(team.now() + 120h);
  team.ir("done 1");
  team.run(30s);
  EXPECT_EQ(team.posts("merge").size(), 1);
}

TEST_F(ApiMergeReport, ARepeatedValueYieldsToALaterChange) {
  apart("sev 2", "sev 1");
  EXPECT_THAT(team.ir(""), AllOf(HasSubstr("SEV1"), Not(HasSubstr("SEV2"))));
  EXPECT_THAT(team.posts("merge"), IsEmpty());
}

TEST_F(ApiMergeReport, ReopeningLeavesAnotherOpenStatusAlone) {
  apart("1 !red", "reopen 1");
  EXPECT_EQ(shown()["tasks"][0]["status"], "red");
}

TEST_F(ApiMergeReport, ALateReopeningNeedsPermissionToo) {
  team.configure("settings", R"({"permissions": {"resolve": ["U1"]}})");
  apart("resolve", "reopen");
  EXPECT_EQ(shown()["phase"], "resolved");
}

TEST_F(ApiMergeReport, ReopeningEndsAFalseAlarm) {
  apart("false alarm", "reopen", "U1");
  EXPECT_EQ(shown()["phase"], "investigating");
  EXPECT_THAT(shown().dump(), Not(HasSubstr("false_alarm")));
}

TEST_F(ApiMergeReport, LeavingAnEndClearsTheReportOnAllPeers) {
  apart("resolve", "note it is worse");
  const json reopen = choice("Reopen it");
  EXPECT_EQ(choose("Leave it")["phase"], "resolved");
  team.run(5s);
  EXPECT_THAT(team.read(path, {kOperator, 2})["merge_report"], IsEmpty());
  EXPECT_EQ(team.call("POST", path + "/merge-report", reopen).status, 409);
}

TEST_F(ApiMergeReport, AWithdrawnIncidentComesBackWithItsFields) {
  team.ir("undo");
  team.run(2s);
  team.split_off(2);
  team.press(team.ir("undo"), "Undo it");
  team.ir("lead me", "U2", 2);
  heal();
  EXPECT_THAT(team.posts("merge", "DU2"), ElementsAre(HasSubstr("<@U1> withdrew the incident")));
  const json restored = choose("Restore it");
  EXPECT_EQ(restored["title"], "Split brain");
  EXPECT_EQ(restored["lead"]["id"], "U2");
}

// The side that has reopened the incident gets only the next one's document.
TEST_F(ApiMergeReport, AReopeningIsToldHoweverLongThePartitionHasLasted) {
  team.ir("resolve");
  team.run(15s);
  team.split_off(2);
  team.ir("reopen");
  team.run(15s);
  team.ir("declare Again", "U2", 2);
  team.run(60s);
  heal();
  EXPECT_THAT(team.posts("merge"), ElementsAre(HasSubstr("has a later incident")));
}

TEST_F(ApiMergeReport, ReopeningBesideTheNextDeclarationIsTold) {
  team.ir("resolve");
  team.run(5s);
  apart("reopen", "declare Again");
  EXPECT_THAT(team.posts("merge"), ElementsAre(HasSubstr("has a later incident")));
  EXPECT_EQ(team.posts("merge", "DU2").size(), 1);
  EXPECT_EQ(choose("Resolve the earlier one")["phase"], "resolved");
  team.ir("previous reopen");
  team.run(30s);
  EXPECT_THAT(shown()["merge_report"], IsEmpty());
}

TEST_F(ApiMergeReport, ALateResolutionKeepsItsTypedTime) {
  team.ir("started 1h ago");
  team.ir("resolve");
  team.run(5s);
  apart("reopen", "resolved 20m ago");
  EXPECT_THAT(team.ir(""), HasSubstr("Resolved after 40 min"));
}

TEST_F(ApiMergeReport, EitherVersionOfANoteCanBeChosen) {
  team.ir("note it began at noon");
  team.run(2s);
  apart("edit note 1: it began at one", "edit note 1: it began at noon");
  EXPECT_THAT(team.posts("merge", "DU2"), ElementsAre(HasSubstr("at one” (in effect)")));
  EXPECT_THAT(choose("Use version 1")["merge_report"], IsEmpty());
  EXPECT_THAT(team.ir("notes"), HasSubstr("at noon"));
}

TEST_F(ApiMergeReport, ACrowdGetsOneMessageThatSlackAccepts) {
  team.split_off(2);
  team.ir("resolve");
  for (std::size_t i = 0; i <= slack::incident::kWorkMarksMax; ++i)
    team.ir("note still broken", "UX" + std::to_string(i), 2);
  heal();
  team.run(60s);
  EXPECT_THAT(team.posts("merge"), ElementsAre(HasSubstr("Reopen it")));
  EXPECT_THAT(choose("Leave it")["merge_report"], IsEmpty());
}

TEST(ApiMergeNotice, ReachesAQuietContactOnceEvenAfterDays) {
  paging::Shop team{R"({"people": {"lou": {"name": "Lou", "contacts": [{"ntfy": "lou"}]}},
    "policies": {"lou": {"steps": [{"notify": [{"person": "lou"}]}]}},
    "services": {"shop": {"policy": "lou"}}})"};
  const std::string path = team.declare({{"title", "Down"}});
  const std::string url = team.write("POST", "/sign-ins", {{"user", "lou"}}).at("url");
  const Via lou{team.sign_in({{"link", url.substr(url.rfind('/') + 1)}}), 2};
  team.wait(5s);
  team.split_off(2);
  team.write("POST", path + "/commands", {{"text", "resolve"}});
  team.write("POST", path + "/commands", {{"text", "note it is worse"}}, lou);
  team.stop_until(team.now() + 72h, 2);
  team.cluster.heal();
  team.stop_until(team.now() + 1h);
  team.wait(60s);
  team.stop_until(team.now() + 48h);
  team.write("POST", path + "/commands", {{"text", "note all is quiet"}});
  team.wait(60s);
  ASSERT_EQ(team.notices.size(), 1);
  EXPECT_THAT(team.notices[0].text(), AllOf(HasSubstr("resolved the"), HasSubstr("Lou noted")));
  const json item = team.read(path)["merge_report"].at(0);
  const json result =
      team.write("POST", path + "/merge-report", {{"id", item["id"]}, {"choice", "Reopen it"}});
  EXPECT_EQ(result["incident"]["phase"], "investigating");
}

}  // namespace
}  // namespace tests::api
