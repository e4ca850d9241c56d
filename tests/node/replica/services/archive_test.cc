// Archiving the channels of resolved incidents.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

class Archiving : public testing::Test {
 protected:
  // Returns the channel that Muster has created for an incident that is now resolved.
  std::string resolved(const std::string& key) {
    team.trigger(key, "critical");
    team.wait(10s);
    team.recover(key);
    team.wait(30s);
    const auto all = team.incidents();
    const auto found = std::ranges::find(all, key, &alerts::SeenIncident::title);
    EXPECT_TRUE(found != all.end() && found->resolved) << key;
    return found == all.end() ? "C1" : found->channel;
  }

  void turn_on() { team.apply({{"settings", {{"archive_after_days", 2}}}}); }

  void pass(std::chrono::hours time) {
    team.stop_until(team.now() + time);
    team.run(70s);
  }

  bool is_archived(const std::string& channel) {
    return team.slack.directory().at(channel).archived;
  }

  Shop team;
};

TEST_F(Archiving, HappensOnceAfterTheDelay) {
  turn_on();
  const std::string channel = resolved("Disk");
  pass(47h);
  EXPECT_FALSE(is_archived(channel));
  pass(2h);
  EXPECT_TRUE(is_archived(channel));
  team.slack.people().set_archived(team.now(), channel, "U1", false);
  team.run();
  pass(72h);
  EXPECT_FALSE(is_archived(channel));
  EXPECT_EQ(team.slack.calls("conversations.archive"), 1U);
}

TEST_F(Archiving, IsOffByDefaultAndThenTakesEarlierIncidents) {
  const std::string channel = resolved("Disk");
  pass(100h);
  EXPECT_FALSE(is_archived(channel));
  turn_on();
  team.run(50s);
  EXPECT_TRUE(is_archived(channel));
}

TEST_F(Archiving, SparesChannelsThatAreInUseOrThatPeopleMadeOrUnarchived) {
  const std::string reopened = resolved("Disk");
  team.ir("reopen", "U1", 0, reopened);
  const std::string followed = resolved("Queue");
  team.ir("declare Again", "U1", 0, followed);
  const std::string unarchived = resolved("Cache");
  team.run();
  team.slack.people().set_archived(team.now(), unarchived, "U1", true);
  team.slack.people().set_archived(team.now(), unarchived, "U1", false);
  ASSERT_THAT(team.take_events(), SizeIs(2));  // They are lost.
  team.ir("declare Ours");
  team.ir("resolve");
  const std::string idle = resolved("Index");
  turn_on();
  pass(72h);
  for (const std::string& channel : {reopened, followed, unarchived, std::string("C1")})
    EXPECT_FALSE(is_archived(channel)) << channel;
  EXPECT_TRUE(is_archived(idle));
}

TEST_F(Archiving, ReportsARefusalAndTriesAgain) {
  turn_on();
  const std::string channel = resolved("Disk");
  team.slack.refuse("conversations.archive", "restricted_action");
  pass(72h);
  EXPECT_THAT(team.finding("refused-call", 0) + team.finding("refused-call", 1) +
                  team.finding("refused-call", 2),
              HasSubstr(channel + ": restricted_action"));
  team.slack.refuse("conversations.archive", "");
  pass(7h);
  EXPECT_TRUE(is_archived(channel));
}

}  // namespace
}  // namespace tests::paging
