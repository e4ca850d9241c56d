// One of three peers has a wrong clock.
#include "tests/node/replica/api/client.h"

namespace tests::incident {
namespace {

TEST(WrongClock, IsReportedByEveryPeerUntilItIsCorrected) {
  api::ApiTeam team;
  team.cluster.set_ahead(2, 7min);
  team.run(30s);
  EXPECT_THAT(team.finding("peer-clock-skew", 0), HasSubstr(" ahead"));
  EXPECT_THAT(team.finding("peer-clock-skew", 2), HasSubstr(" behind"));
  EXPECT_THAT(team.metrics(),
              testing::ContainsRegex(R"(peer_clock_ahead_seconds\{peer="[^"]*"\} 4(19|20))"));
  team.cluster.set_ahead(2, 0s);
  team.run(30s);
  for (std::size_t peer = 0; peer < 3; ++peer) EXPECT_EQ(team.finding("peer-clock-skew", peer), "");
}

// Alone, the peer cannot tell that its clock is wrong.
TEST(WrongClock, ItsChangesBlockNoCommandOnTheOthers) {
  api::ApiTeam team;
  team.ir("declare Down\nadd one");
  team.run(15min);
  team.split_off(2);
  team.cluster.crash(2);
  team.cluster.set_ahead(2, 7min);
  team.cluster.start(2);
  team.run(30s);
  const api::Via fast{.peer = 2};
  team.write("PATCH", "/incidents/T1/C1", {{"severity", "3"}, {"phase", "monitoring"}}, fast);
  team.write("PATCH", "/incidents/T1/C1/tasks/1", {{"status", "red"}}, fast);
  team.cluster.heal();
  team.run(20s);
  for (const char* text : {"sev 1", "done 1", "resolve"}) team.ir(text);
  const nlohmann::json incident = team.read("/incidents/T1/C1", fast);
  EXPECT_EQ(incident["severity"]["name"], "1");
  EXPECT_EQ(incident["state"], "resolved");
  EXPECT_THAT(team.ir("list all"), HasSubstr("!done"));
}

TEST(WrongClock, UseMineReplacesItsValue) {
  api::ApiTeam team;
  team.ir("declare Down\nadd one");
  team.split_off(2);
  team.cluster.crash(2);
  team.cluster.set_ahead(2, 7min);
  team.cluster.start(2);
  team.run(30s);
  team.write("PATCH", "/incidents/T1/C1/tasks/1", {{"status", "green"}}, {.peer = 2});
  team.ir("1 !red");
  team.cluster.heal();
  team.run(40s);
  team.act(team.slack.client().press_in_dm(team.now(), "U1", "Use mine"), 1);
  EXPECT_THAT(team.ir("list"), AllOf(HasSubstr("!red"), Not(HasSubstr("2 values"))));
}

TEST(WrongClock, ADayOffLosesNoMessage) {
  for (const std::chrono::hours ahead : {24h, -24h}) {
    for (std::size_t wrong = 0; wrong < 3; ++wrong) {
      SCOPED_TRACE(std::to_string(wrong) + " is ahead by " + std::to_string(ahead.count()));
      api::ApiTeam team;
      const std::size_t right = (wrong + 1) % 3;
      team.cluster.crash(wrong);
      team.cluster.set_ahead(wrong, ahead);
      team.cluster.start(wrong);
      team.cluster.pass(30s);
      team.ir("declare Down", "U1", right);
      team.write("POST", "/incidents/T1/C1/updates", {{"text", "from the wrong"}}, {.peer = wrong});
      team.write("POST", "/incidents/T1/C1/updates", {{"text", "from the right"}}, {.peer = right});
      team.cluster.pass(30s);
      EXPECT_THAT(testing::PrintToString(team.posts("notice")),
                  AllOf(HasSubstr("from the wrong"), HasSubstr("from the right")));
      EXPECT_EQ(team.boards().size(), 1U);
    }
  }
}

}  // namespace
}  // namespace tests::incident
