// Nobody who has left, the company or a schedule, is given work.
#include "tests/node/replica/away/rota.h"

namespace tests::paging {
namespace {

// Gus (U7) has left.
struct WorkForALeaver : testing::Test {
  WorkForALeaver() {
    team.ir("declare Shop is down");
    team.ir("add call the vendor");
  }

  Shop team{R"({"people": {"U7": {"name": "Gus", "deactivated": "2020-01-01T00:00:00Z"}}})"};
};

TEST_F(WorkForALeaver, IsRefusedInSlack) {
  for (const char* text :
       {"page <@U7>", "page <@U2> <@U7>", "escalate to <@U7>", "lead <@U7>", "role comms <@U7>",
        "add check logs <@U7>", "assign 1 <@U7>", "reassign 1 <@U7>", "declare --new Leak <@U7>"}) {
    EXPECT_THAT(team.ir(text), AllOf(HasSubstr("<@U7> is deactivated"), HasSubstr("Nothing was")))
        << text;
  }
  team.wait(5s);
  EXPECT_THAT(team.news(), IsEmpty());
}

TEST_F(WorkForALeaver, IsRefusedInTheApi) {
  const std::string path = "/incidents/T1/C1";
  for (const api::Answer& answer :
       {team.call("PATCH", path, {{"lead", "U7"}}),
        team.call("PATCH", path, {{"roles", {{"comms", "U7"}}}}),
        team.call("POST", path + "/tasks", {{"text", "Look"}, {"assignees", {"U7"}}})}) {
    EXPECT_EQ(answer.status, 422);
    EXPECT_THAT(answer.reply.body, HasSubstr("is deactivated"));
  }
}

TEST_F(WorkForALeaver, CanStillBeTakenAway) {
  team.ir("assign 1 <@U2>");
  team.ir("lead <@U2>");
  team.apply({{"people", {{"U2", {{"deactivated", "2020-01-01T00:00:00Z"}}}}}});
  EXPECT_EQ(team.call("PATCH", "/incidents/T1/C1", {{"lead", "U2"}, {"title", "Slow"}}).status,
            200);
  EXPECT_THAT(team.ir("unassign 1 <@U2>"), HasSubstr("Undo"));
}

TEST_F(WorkForALeaver, IsLeftOutOfAPlaybookThatSaysSo) {
  const json applied = team.apply(json::parse(R"({"playbooks": {
      "breach": {"invite": ["U7", "U2"]},
      "keys": {"tasks": [{"text": "Rotate the keys", "assignees": ["U7"]}]}}})"));
  for (const std::string name : {"breach", "keys"}) {
    const std::string finding = "Gus is deactivated, but the playbook " + name;
    EXPECT_THAT(applied["warnings"].dump(), HasSubstr(finding));
    EXPECT_THAT(team.read("/on-call/warnings").dump(), HasSubstr(finding));
    EXPECT_THAT(team.ir("playbook " + name),
                HasSubstr(name + " playbook left out <@U7>, who is deactivated"));
  }
  EXPECT_THAT(team.read("/incidents/T1/C1/tasks")["tasks"].at(1)["assignees"], IsEmpty());
}

TEST_F(WorkForALeaver, IsLeftOutOfAnAlertRuleThatStillPages) {
  const json applied = team.apply(json::parse(R"({"alerts": {"rules": [
      {"match": {"severity": "critical"}, "page": "checkout", "lead": "U7"}]}})"));
  EXPECT_THAT(applied["warnings"].dump(), HasSubstr("Gus is deactivated, but"));
  const std::string incident = team.fire();
  team.wait(5s);
  EXPECT_EQ(team.read(incident)["lead"], nullptr);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

using FormerColleagues = RotaOfFour;

// An edit has taken Ned out, and Oli has only had an override.
TEST_F(FormerColleagues, AreNotAskedForCover) {
  json file = rotation({"lou", "mia", "ned"});
  json& schedule = file["schedules"]["days"];
  schedule["layers"][0]["start"] = day(-42).substr(0, 16);
  schedule["layers"][0]["edits"].push_back({{"at", day(-10)}, {"participants", {"lou", "mia"}}});
  schedule["overrides"].push_back({{"user", "oli"}, {"start", day(-21)}, {"end", day(-20)}});
  team.apply(file);
  told();
  away("mia", 7, 21, true);
  std::vector<std::string> asked = told();
  std::erase_if(asked, [](const std::string& one) { return !one.contains("can cover"); });
  EXPECT_THAT(asked, ElementsAre(testing::StartsWith("lou")));
}

}  // namespace
}  // namespace tests::paging
