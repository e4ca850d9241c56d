// What it costs to notice a change to a channel whose event never arrived, and how long it takes.
#include <algorithm>

#include "tests/node/replica/api/client.h"

namespace tests::api {
namespace {

using slack::fake::kBotUserId;

// One peer with many resolved incidents. Every tenth has a private channel.
struct PastIncidents {
  explicit PastIncidents(int count) {
    for (int i = 0; i < count; ++i) {
      const std::string id = "CP" + std::to_string(i);
      team.slack.directory().add(
          {id, "past-" + std::to_string(i), i % 10 == 9, {kBotUserId, "U1"}});
      team.ir("declare Past " + id + "\nresolve", "U1", 0, id);
      team.run(5s);
    }
  }

  // Lets the time pass, and returns how many calls Slack has had meanwhile.
  std::size_t calls_within(std::chrono::seconds time) {
    team.calls.clear();
    team.run(time);
    return team.calls.size();
  }
  bool is_shown(const std::string& id) {
    return team.call("GET", "/incidents/T1/" + id, {}, {kReader}).status == 200;
  }
  void make_private(const std::string& id) { team.slack.directory().at(id).is_private = true; }

  app::OnePeer one_peer;
  ApiTeam team;
};

TEST(ChannelSweep, AThousandResolvedIncidentsCostOneCallAMinute) {
  PastIncidents past(1000);
  past.team.run(1h);
  const std::size_t calls = past.calls_within(1h);
  EXPECT_LE(calls, 61U);
  EXPECT_GE(calls, 55U);
}

TEST(ChannelSweep, AsksLessOftenAsAnIncidentAgesAndAtOnceAfterAStart) {
  PastIncidents past(3);
  EXPECT_GE(past.calls_within(1h), 12U);
  past.make_private("CP1");
  past.team.stop_until(past.team.now() + 30 * 24h);
  past.team.run(3min);
  EXPECT_FALSE(past.is_shown("CP1"));
  EXPECT_TRUE(past.is_shown("CP2"));
  past.team.run(15min);
  past.make_private("CP2");
  EXPECT_EQ(past.calls_within(23h), 0U);
  past.team.run(1h);
  EXPECT_FALSE(past.is_shown("CP2"));
}

TEST(ChannelSweep, AsksLessOftenAboutAnOpenIncidentUntilItChanges) {
  PastIncidents past(0);
  past.team.slack.directory().add({"C1", "open", false, {kBotUserId, "U1"}});
  past.team.ir("declare Open");
  EXPECT_GE(past.calls_within(30min), 29U);
  past.team.run(12h);
  EXPECT_LE(past.calls_within(1h), 8U);
  past.team.ir("add look into it");
  EXPECT_GE(past.calls_within(30min), 29U);
  past.team.run(12h);
  past.make_private("C1");
  past.team.run(10min + 10s);
  EXPECT_FALSE(past.is_shown("C1"));
}

TEST(ChannelSweep, OneMissedEventMakesItCheckEveryChannel) {
  PastIncidents past(3);
  past.team.stop_until(past.team.now() + 30 * 24h);
  past.team.slack.directory().add({"C1", "open", false, {kBotUserId, "U1"}});
  past.team.ir("declare Open");
  past.team.run(15min);
  for (const char* id : {"C1", "CP0"}) past.make_private(id);
  past.team.run(3min);
  EXPECT_FALSE(past.is_shown("CP0"));
}

}  // namespace
}  // namespace tests::api
