// What a guest can do in Slack and in the console, whether or not Muster has met them before.
#include "tests/node/replica/services/shop.h"
#include "tests/node/replica/tickets/tracker_link.h"

namespace tests::paging {
namespace {

// SEV1 and the playbook "breach" page Cy. U4 is a guest, and U8 a member who has just joined.
struct Guests : testing::Test {
  Guests() {
    team.slack.users().add({"U8", "Nia"});
    team.ir("declare Shop is down sev 3");
    team.ir("add check the logs");
    team.run(2s);
  }

  std::vector<std::string> paged() {
    team.wait(5s);
    return team.news();
  }

  Shop team{R"({
    "settings": {"severities": [{"name": "1", "label": "SEV1", "page": "managers"},
                                {"name": "2", "label": "SEV2"}, {"name": "3", "label": "SEV3"}]},
    "playbooks": {"breach": {"page": "managers", "tasks": ["Rotate the keys"]},
                  "tidy": {"tasks": ["Close the bridge"]}}})",
            tickets::with_tracker()};
};

TEST_F(Guests, PageNobodyThroughASeverityOrAPlaybook) {
  team.ir("alerts", "U4");  // Muster asks Slack who that is.
  for (const char* text : {"sev 1", "playbook breach", "declare --new Leak sev 1", "page <@U3>"}) {
    EXPECT_THAT(team.ir(text, "U4"), HasSubstr("obody was paged")) << text;
    EXPECT_THAT(paged(), IsEmpty()) << text;
  }
  EXPECT_THAT(team.ir("sev 2", "U4"), HasSubstr("SEV2"));
  EXPECT_THAT(team.ir("playbook tidy", "U4"), HasSubstr("Close the bridge"));

  team.ir("playbook breach", "U2");
  EXPECT_THAT(paged(), ElementsAre("ntfy cy"));
}

TEST_F(Guests, CreateNoTicket) {
  EXPECT_THAT(team.ir("ticket 1 --confirm", "U4"), HasSubstr("created no ticket"));
  EXPECT_THAT(team.ir("ticket 1 --confirm", "U8"), Not(HasSubstr("created no ticket")));
}

TEST_F(Guests, AreRefusedInTheConsoleToo) {
  team.ir("take 1", "U4");
  const api::Via guest{team.sign_in_from_slack("U4")};
  const api::Answer raised = team.call("PATCH", "/incidents/T1/C1", {{"severity", "1"}}, guest);
  EXPECT_EQ(raised.status, 422);
  EXPECT_THAT(raised.reply.body, HasSubstr("obody was paged"));
  EXPECT_EQ(team.call("POST", "/incidents/T1/C1/tasks/1/ticket", json::object(), guest).status,
            422);
  EXPECT_THAT(paged(), IsEmpty());
}

TEST_F(Guests, AreRecognizedAtTheirFirstCommand) {
  int number = 0;
  for (const char* text : {"page <@U3>", "page managers", "sev 1", "escalate to <@U3>"}) {
    const std::string guest = "UG" + std::to_string(++number);
    team.slack.users().add({.id = guest, .guest = true});
    EXPECT_THAT(team.ir(text, guest), HasSubstr("obody was paged")) << text;
    EXPECT_THAT(paged(), IsEmpty()) << text;
  }
  team.slack.users().add({.id = "UG8", .guest = true});
  EXPECT_THAT(team.ir("oncall managers", "UG8"), Not(HasSubstr("would page")));
  team.slack.users().add({.id = "UG9", .guest = true});
  team.ir("declare", "UG9", 0, "C2");
  team.run(1s);
  EXPECT_THAT(team.slack.views().top("UG9").dump(),
              AllOf(HasSubstr("SEV1"), Not(HasSubstr("wakes"))));
}

TEST_F(Guests, ANewMemberPagesAtOnce) {
  team.ir("page <@U3>", "U8");
  EXPECT_THAT(paged(), ElementsAre("ntfy cy"));
}

TEST_F(Guests, AnUnknownUserPagesWhileSlackCannotBeAsked) {
  team.outage = true;
  team.ir("page <@U3>", "U8");
  EXPECT_THAT(paged(), ElementsAre("ntfy cy"));
}

}  // namespace
}  // namespace tests::paging
