// Reminders of missing postmortems and of open follow-ups.
#include "slack/workspace/chat/notify/review_reminders.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/base/text/calendar.h"
#include "tests/node/replica/api/client.h"

namespace tests::incident {
namespace {

using testing::SizeIs;

// A test begins on Monday, 21 September 2026.
struct Reviews : testing::Test {
  Reviews() {
    for (std::size_t peer = 0; peer < team.cluster.size(); ++peer)
      probe_rarely(team.cluster.config(peer), 20s);
  }

  // Lets the peers other than `absent` make one round at about `time`.
  void round_at(const std::string& time, std::optional<std::size_t> absent = {}) {
    team.stop_until(slack::parse_rfc3339("2026-" + time + ":00Z").value(), absent);
    team.cluster.pass(slack::chat::ReviewReminders::kFirstAfter + 30s);
  }
  [[nodiscard]] std::vector<std::string> reminders(const std::string& user) const {
    return team.posts("review", "D" + user);
  }

  api::ApiTeam team;
};

TEST_F(Reviews, TheLeadIsRemindedOfAMissingPostmortemOnce) {
  team.ir("declare Missing\nlead me\nresolve");
  team.ir("declare Reviewed\nlead me\nresolve", "U1", 0, "C2");
  team.write("PATCH", "/incidents/T1/C2/postmortem", {{"state", "in_review"}});
  team.ir("declare Practice\nlead me\ndrill\nresolve", "U1", 0, "C3");
  team.ir("declare Ongoing\nlead me", "U2", 0, "C4");
  round_at("09-22T15:00");
  EXPECT_THAT(reminders("U1"), IsEmpty());
  round_at("09-23T15:00");
  EXPECT_THAT(reminders("U1"),
              ElementsAre(AllOf(HasSubstr("Missing"), HasSubstr("/incidents/T1/C1/postmortem"),
                                Not(HasSubstr("Reviewed")), Not(HasSubstr("Practice")))));
  for (const std::size_t absent : {0, 1, 2})
    round_at("09-24T1" + std::to_string(absent) + ":00", absent);
  EXPECT_THAT(reminders("U1"), SizeIs(1));
  EXPECT_THAT(reminders("U2"), IsEmpty());
}

TEST_F(Reviews, OwnersAreRemindedOfFollowUpsOnceAWeekInTheirWorkingHours) {
  team.slack.users().add({.id = "U3", .name = "Cy", .time_zone = "America/Los_Angeles"});
  team.ir("declare Outage\nadd fix the probe <@U2> <@U3>\nadd tell sales <@U2>\ndone 2\nresolve");
  team.ir("declare Ongoing\nadd look <@U2>", "U1", 0, "C2");
  team.write("PATCH", "/incidents/T1/C1/tasks/1", {{"due", "2026-09-25"}});
  round_at("09-25T10:00");
  EXPECT_THAT(reminders("U2"), IsEmpty());
  round_at("09-28T10:00");
  EXPECT_THAT(
      reminders("U2"),
      ElementsAre(AllOf(HasSubstr("1 open follow-up "), HasSubstr("fix the probe"),
                        HasSubstr("was due on Fri 25 Sep 2026"), HasSubstr("/ui/#/tasks"))));
  EXPECT_THAT(reminders("U3"), IsEmpty());
  round_at("09-28T16:10", 0);
  EXPECT_THAT(reminders("U2"), SizeIs(1));
  EXPECT_THAT(reminders("U3"), SizeIs(1));
  round_at("10-10T10:00");  // A Saturday.
  EXPECT_THAT(reminders("U2"), SizeIs(1));
  round_at("10-12T10:00", 1);
  EXPECT_THAT(reminders("U2"), SizeIs(2));
}

TEST_F(Reviews, AReminderWaitsForSlackAndListsTenFollowUps) {
  std::string commands = "declare Outage\n";
  for (int i = 1; i <= 11; ++i) commands += "add step-" + std::to_string(i) + " me\n";
  team.ir(commands + "resolve");
  team.run();
  team.outage = true;
  round_at("09-28T10:00");
  team.outage = false;
  team.cluster.pass(slack::chat::ReviewReminders::kEvery + 1min);
  EXPECT_THAT(reminders("U1"), ElementsAre(AllOf(HasSubstr("11 open follow-ups"),
                                                 HasSubstr("step-10"), Not(HasSubstr("step-11")))));
}

TEST_F(Reviews, ShowTextOnlyToThoseWhoCanReadTheChannel) {
  using slack::fake::kBotUserId;
  team.slack.directory().add({"C1", "open", false, {kBotUserId, "U1"}});
  team.slack.directory().add({"C2", "secret", true, {kBotUserId, "U1", "U2"}});
  team.ir("declare Outage\nadd fix the probe <@U3> <@U4>\nlead <@U4>\nresolve");
  team.ir("declare Breach\nadd rotate the keys <@U2> <@U3>\nresolve", "U1", 0, "C2");
  round_at("09-28T10:00");
  EXPECT_THAT(reminders("U2"), ElementsAre(AllOf(HasSubstr("Breach"), HasSubstr("rotate"))));
  EXPECT_THAT(reminders("U3"),
              ElementsAre(AllOf(HasSubstr("probe"), HasSubstr("<#C2"), Not(HasSubstr("Breach")),
                                Not(HasSubstr("rotate")))));
  EXPECT_THAT(reminders("U4"),
              ElementsAre(AllOf(HasSubstr("You led"), HasSubstr("Task #1"),
                                Not(HasSubstr("Outage")), Not(HasSubstr("probe")))));
}

TEST_F(Reviews, FollowTheSettings) {
  team.ir("declare Major sev 1\nlead me\nadd fix the probe me\nresolve");
  team.ir("declare Minor sev 3\nlead me\nresolve", "U1", 0, "C2");
  for (const char* bad : {R"({"postmortem_days": 22})", R"({"weekly": false})"}) {
    EXPECT_EQ(team.call("POST", "//apply", std::string("{\"reviews\":") + bad + '}').status, 400);
  }
  team.configure("reviews", R"({"postmortem_days": 0, "weekly_follow_ups": false})");
  round_at("09-28T10:00");
  EXPECT_THAT(reminders("U1"), IsEmpty());
  team.configure("reviews", R"({"postmortem_severities": ["SEV1"], "weekly_follow_ups": false})");
  round_at("09-29T10:00");
  EXPECT_THAT(reminders("U1"), ElementsAre(AllOf(HasSubstr("Major"), Not(HasSubstr("Minor")),
                                                 Not(HasSubstr("probe")))));
  team.configure("reviews", R"({"weekly_follow_ups": false})");
  round_at("10-01T10:00");  // The minor one has been overdue for more than a week.
  EXPECT_THAT(reminders("U1"), SizeIs(1));
}

}  // namespace
}  // namespace tests::incident
