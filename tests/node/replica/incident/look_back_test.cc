#include "node/os/time_zone.h"
#include "slack/domain/incident/render/phrases.h"
#include "tests/node/replica/incident/team.h"

namespace tests::incident {
namespace {

// "14:05" on the clock of a user `offset` ahead of UTC.
std::string clock_at(const Team& team, std::chrono::seconds offset) {
  return slack::incident::utc_text(team.now() + offset).substr(11, 5);
}

TEST(LookBack, ShowsTheBoardAtATimeInTheUsersZone) {
  Team team;
  team.slack.users().add({.id = "U5", .time_zone = "Asia/Kolkata", .utc_offset = 5h + 30min});
  team.ir("declare Checkout is down sev 2");
  team.ir("add roll back");
  const std::string local = clock_at(team, 5h + 30min);
  const std::string utc = clock_at(team, 0s);
  team.run(70s);
  team.ir("done 1\nadd write it up\nsev 1");
  const auto is_the_past = AllOf(HasSubstr("SEV2 · Checkout is down"), HasSubstr("roll back"),
                                 Not(HasSubstr("write it up")), Not(HasSubstr("as UTC")));
  const std::string reply = team.ir("at " + local, "U5", 1);
  EXPECT_THAT(reply, is_the_past);
  EXPECT_THAT(team.ir("at " + utc + " UTC", "U5"), is_the_past);
  EXPECT_THAT(team.ir("at 1m ago", "U5"), is_the_past);
  EXPECT_THAT(team.press(reply, "Next change", "U5"),
              AllOf(HasSubstr("SEV1"), HasSubstr("write it up"), Not(HasSubstr("roll back"))));
  EXPECT_THAT(team.ir("at yesterday " + local, "U5"), HasSubstr("No tasks yet"));
  EXPECT_THAT(team.ir("at 2099-01-01 10:00"), HasSubstr("is in the future"));

  team.rate_limited = "users.info";
  for (int attempt = 0; attempt < 2; ++attempt) {  // Slack refuses the first; the second must wait.
    EXPECT_THAT(team.ir("at " + utc, "U3"), AllOf(HasSubstr("roll back"), HasSubstr("as UTC")));
  }
  EXPECT_THAT(team.ir("at " + local, "U5", 2), is_the_past);  // The directory has the zone.
}

TEST(LookBack, KnowsDaylightSavingTimeAndOpensOnlyZoneNames) {
  const crdt::WallTime january(1'767'225'600s);
  EXPECT_EQ(node::utc_offset_of("Europe/Berlin", january), 1h);
  EXPECT_EQ(node::utc_offset_of("Europe/Berlin", january + 180 * 24h), 2h);
  for (const char* name : {"", "Mars/Olympus", "/usr/share/zoneinfo/UTC", "Europe/../UTC"}) {
    EXPECT_FALSE(node::utc_offset_of(name, january)) << name;
  }
}

TEST(LookBack, GivesStatisticsToFullMembersOnly) {
  Team team;
  EXPECT_THAT(team.ir("stats"), HasSubstr("0 incidents in the last 30 days"));
  team.ir("declare Checkout is down sev 1");
  team.ir("declare Search is slow sev 3", "U2", 1, "C2");
  team.ir("add a task without an incident <@U3>", "U2", 1, "C3");
  team.run(60s);
  team.ir("lead\nadd roll back <@U2>\nadd write it up <@U2>\ndone 1");
  team.run(60s);
  team.ir("resolve");
  const std::string stats = team.ir("stats 7d", "U3", 2, "C3");
  for (const char* line :
       {"*2 incidents in the last 7 days*: 1 resolved, 1 open",
        "Time to acknowledge: median 1 min, p90 1 min", "Time to resolve: median 2 min, p90 2 min",
        "investigating 2 min", "Open follow-ups: 1", "SEV1: 1 incident · time to resolve",
        "SEV3: 1 incident", "<@U2>: led 0 incidents · 2 tasks, 1 open", "<@U1>: led 1 incident"}) {
    EXPECT_THAT(stats, HasSubstr(line));
  }
  EXPECT_THAT(stats, Not(testing::AnyOf(HasSubstr("<@U3>"), HasSubstr("partial"))));
  EXPECT_THAT(team.ir("stats", "U4"), HasSubstr("only for full members"));
  team.rate_limited = "users.info";
  EXPECT_THAT(team.ir("stats"), HasSubstr("couldn't check"));
}

TEST(LookBack, KeepsTheStatisticsOfWorkspacesApart) {
  Team team;
  std::string body = team.slack.client().command(team.now(), "U1", "/ir declare Elsewhere");
  body.replace(body.find("team_id=T1"), 10, "team_id=T11");
  ASSERT_THAT(team.send(body).body, HasSubstr("declared"));
  EXPECT_THAT(team.ir("stats all"), HasSubstr("*0 incidents in all*"));
  EXPECT_EQ(team.get("/models/stats")["rows"][0]["incidents"], 1);
}

}  // namespace
}  // namespace tests::incident
