// What an answer covers, and who can renew it or take it over.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

struct AnswerRules : testing::Test {
  void fire_and_answer(const std::string& severity) {
    team.trigger("Disk", severity);
    team.open("POST", team.last("ntfy").link());
    team.wait(30s);
  }
  std::string owner() { return team.listed("Disk", 2)["attention_by"].value("id", ""); }

  Shop team{R"({"safeguards": {"ack_timeout": "40s"}})"};
};

TEST_F(AnswerRules, AColleagueTakesAnIncidentsAlertOver) {
  fire_and_answer("critical");
  const std::string channel = team.only().channel;
  for (const char* user : {"U2", "U1"}) {
    EXPECT_THAT(team.ir("ack", user, 1, channel), HasSubstr("You have taken it over from"));
    team.wait(30s);
    EXPECT_EQ(team.listed("Disk")["attention"], "acknowledged");
    EXPECT_EQ(owner(), user);
  }
  EXPECT_THAT(team.ir("ack", "U1", 0, channel), HasSubstr("<@U1> has already acknowledged"));
}

TEST_F(AnswerRules, AColleagueTakesAnAlertWithoutAnIncidentOver) {
  fire_and_answer("error");
  EXPECT_THAT(team.say("Disk", "ack", {team.sign_in_from_slack("U2")}).reply.body,
              HasSubstr("You have taken it over from"));
  team.wait(20s);
  EXPECT_EQ(team.listed("Disk")["attention"], "acknowledged");
  EXPECT_EQ(owner(), "U2");
}

TEST_F(AnswerRules, AnyonesNoteRenewsAnAcknowledgement) {
  fire_and_answer("error");
  team.say("Disk", "note It is the index", {team.sign_in_from_slack("U2")});
  team.wait(20s);
  team.trigger("Disk");
  EXPECT_EQ(team.listed("Disk")["attention"], "acknowledged");
  EXPECT_EQ(owner(), "U1");
}

TEST_F(AnswerRules, AnAnswerToTheAlertDoesNotCoverAPolicyThatALaterReportAdds) {
  team.apply(json::parse(R"({"alerts": {"rules": [{"match": {"db": "*"}, "page": "managers"}]}})"));
  team.trigger("Disk");
  team.say("Disk", "ack");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.send_body(R"({"title": "Disk", "key": "Disk", "severity": "error", "labels": {"db": "3"}})");
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
}

TEST_F(AnswerRules, ATimeoutThatAnEditAddsWakesNobodyForAStaleAlert) {
  fire_and_answer("error");
  team.wait(15s);
  static_cast<void>(team.news());
  team.apply(json::parse(R"({"policies": {"checkout":
      {"ack_timeout": "20s", "steps": [{"notify": [{"person": "U1"}]}]}}})"));
  team.wait(5s);
  EXPECT_THAT(team.news(), IsEmpty());
  team.trigger("Disk");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

}  // namespace
}  // namespace tests::paging
