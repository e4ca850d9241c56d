// The order of work after a burst or an outage.
#include "tests/node/replica/api/client.h"

namespace tests::incident {
namespace {

TEST(UrgentWork, RespondersSeeEveryPublicIncidentOfABurstAtOnce) {
  api::ApiTeam team;
  const std::string bob = team.sign_in_from_slack("U2");
  for (int i = 0; i < 41; ++i) {
    team.ir("declare Down\nadd look <@U3>", "U1", 0, "CB" + std::to_string(i));
  }
  team.run(5s);
  EXPECT_EQ(team.titles("?limit=100", {bob}).size(), 41U);
}

TEST(UrgentWork, AfterAnOutageTheMostSevereIncidentGetsItsChannelFirst) {
  api::ApiTeam team;
  team.outage = true;
  for (int i = 0; i < 30; ++i) team.ir("declare --new Minor " + std::to_string(i) + " sev 3");
  team.run(90s);
  team.ir("declare --new Checkout sev 1");
  team.run(5s);
  EXPECT_THAT(team.metrics(), HasSubstr("\nmuster_channels_waiting 31\n"));
  EXPECT_THAT(team.finding("waiting-channels", 1), HasSubstr("31 incidents have no Slack channel"));
  team.outage = false;
  team.run(4min);
  EXPECT_THAT(team.slack.directory().at("CNEW1").name, HasSubstr("checkout"));
  EXPECT_THAT(team.slack.directory().at("CNEW31").name, HasSubstr("minor"));
  for (std::size_t peer = 0; peer < 3; ++peer)
    EXPECT_EQ(team.finding("waiting-channels", peer), "");
}

TEST(UrgentWork, AnOpenIncidentStillGetsItsChannelAfterDays) {
  api::ApiTeam team;
  team.outage = true;
  const std::string path = team.declare({{"title", "Down"}});
  team.run();
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.crash(peer);
  team.cluster.pass(72h);
  team.outage = false;
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.start(peer);
  team.run(60s);
  EXPECT_EQ(team.read(path)["channel"]["id"], "CNEW1");
}

TEST(UrgentWork, AChannelThatSlackRefusesIsReportedAndTriedAgain) {
  api::ApiTeam team;
  team.slack.refuse("conversations.create", "restricted_action");
  const std::string path = team.declare({{"title", "Down"}});
  team.run(70s);
  EXPECT_THAT(team.finding("waiting-channels"), HasSubstr("restricted_action"));
  team.slack.refuse("conversations.create", "");
  team.run(5min);
  EXPECT_EQ(team.read(path)["channel"]["id"], "CNEW1");
}

}  // namespace
}  // namespace tests::incident
