// A private incident is for its channel's members, and those who hold one of its tasks or roles.
#include "tests/node/replica/api/client.h"

namespace tests::api {
namespace {

using slack::fake::kBotUserId;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

// Ann and Bob are in the channel, and Cy is not.
struct PrivateIncident : testing::Test {
  PrivateIncident() {
    team.slack.directory().add({"C2", "secret", true, {kBotUserId, "U1", "U2"}});
    ir("declare Breach");
    bob = team.sign_in_from_slack("U2");
    cy = team.sign_in_from_slack("U3");
  }

  void ir(const std::string& text) {
    team.ir(text, "U1", 0, "C2");
    team.run(3s);
  }
  // The number of peers that show it.
  int shown_to(const std::string& who) {
    int count = 0;
    for (std::size_t peer = 0; peer < 3; ++peer) {
      const bool shown = team.call("GET", "/incidents/T1/C2", {}, {who, peer}).status == 200;
      EXPECT_EQ(std::ranges::count(team.titles("", {who, peer}), "Breach"), shown ? 1 : 0);
      count += shown ? 1 : 0;
    }
    return count;
  }
  void set_member(const std::string& user, bool is_member) {
    team.slack.people().set_member(team.now(), "C2", user, is_member);
  }

  ApiTeam team;
  std::string bob;
  std::string cy;
};

TEST_F(PrivateIncident, IsOpenToAMemberWithoutATaskAlsoWhileSlackIsDown) {
  team.outage = true;
  for (std::size_t peer = 0; peer < 3; ++peer) {
    team.cluster.crash(peer);
    team.cluster.start(peer);
  }
  team.run(20s);
  EXPECT_EQ(shown_to(bob), 3);
  EXPECT_EQ(shown_to(cy), 0);
}

TEST_F(PrivateIncident, IsOpenToAnOutsiderOnlyWhileTheyHoldATaskOrRole) {
  for (const auto& [give, take] : {std::pair{"add rotate the keys <@U3>", "remove 1"},
                                   {"add read the logs <@U3>", "undo"},
                                   {"lead <@U3>", "lead me"}}) {
    ir(give);
    EXPECT_EQ(shown_to(cy), 3) << give;
    team.write("POST", "/incidents/T1/C2/timeline", {{"text", "I was here"}}, {cy});
    ir(take);
    EXPECT_EQ(shown_to(cy), 0) << take;
  }
}

TEST_F(PrivateIncident, FollowsItsMembersAtOnce) {
  set_member("U2", false);
  set_member("U3", true);
  team.run(2s);
  EXPECT_EQ(shown_to(bob), 0);
  EXPECT_EQ(shown_to(cy), 3);
}

TEST_F(PrivateIncident, FollowsItsMembersAfterMissedEventsAlsoWhenResolved) {
  for (const bool swapped : {true, false}) {
    set_member("U2", !swapped);
    set_member("U3", swapped);
    ASSERT_EQ(team.take_events().size(), 2U);
    team.run(swapped ? 70s : 11min);
    EXPECT_EQ(shown_to(bob), swapped ? 0 : 3);
    EXPECT_EQ(shown_to(cy), swapped ? 3 : 0);
    ir("resolve");
  }
}

TEST_F(PrivateIncident, IsClosedToSomeoneWhoHasLeftOnceTheirTaskIsFinished) {
  ir("add rotate the keys <@U2>");
  set_member("U2", false);
  ASSERT_EQ(team.take_events().size(), 1U);
  team.run(70s);
  EXPECT_EQ(shown_to(bob), 3);
  ir("done 1");
  EXPECT_EQ(shown_to(bob), 0);
}

TEST_F(PrivateIncident, KeepsNoListOfMembersThatTheAppCannotCheck) {
  team.slack.expel("C2");
  team.run(70s);
  EXPECT_EQ(shown_to(bob), 0);
  team.ir("add look", "U2", 0, "C2");
  EXPECT_EQ(shown_to(bob), 3);
}

TEST_F(PrivateIncident, BecomesPublicWithoutItsEvent) {
  team.slack.directory().at("C2").is_private = false;
  team.run(70s);
  EXPECT_EQ(shown_to(cy), 3);
}

TEST_F(PrivateIncident, IsLeftOutOfTheReadModelsOfThoseWhoCannotSeeIt) {
  team.write("POST", "//apply", R"({"models": {"work": {"events": ["task.added"],
      "group_by": ["actor"], "aggregate": "count"}}})");
  ir("add rotate the keys");
  team.ir("declare Slow\nadd look", "U3");
  team.run();
  EXPECT_THAT(team.read("/models/work").dump(), AllOf(HasSubstr("U1"), HasSubstr("U3")));
  for (const char* path : {"/models/work", "//models/work"}) {
    EXPECT_THAT(team.read(path, {kReader}).dump(), AllOf(Not(HasSubstr("U1")), HasSubstr("U3")));
  }
  EXPECT_THAT(team.ir("stats", "U2"), HasSubstr("2 incidents"));
  EXPECT_THAT(team.ir("stats", "U3"), HasSubstr("1 incident"));
}

TEST(ChannelPrivacy, IsNoticedWithoutItsEventAndWithoutAChange) {
  ApiTeam team;
  team.slack.directory().add({"C1", "open", false, {kBotUserId, "U1"}});
  team.ir("declare Breach");
  team.run();
  const std::string cy = team.sign_in_from_slack("U3");
  ASSERT_THAT(team.titles("", {cy}), ElementsAre("Breach"));
  team.slack.directory().at("C1").is_private = true;
  team.run(70s);
  EXPECT_THAT(team.titles("", {cy, 1}), IsEmpty());
  EXPECT_THAT(team.titles("", {kReader, 2}), IsEmpty());
  EXPECT_EQ(team.call("GET", "/changes?incident=T1/C1", {}, {cy}).status, 404);
  EXPECT_THAT(team.titles("", {team.sign_in_from_slack("U1")}), ElementsAre("Breach"));
}

TEST(ChannelPrivacy, AChannelThatIsNotFoundHidesOnlyAnOpenIncident) {
  ApiTeam team;
  team.ir("declare Open");
  team.ir("declare Over\nresolve", "U1", 0, "C2");
  team.run();
  for (const char* channel : {"C1", "C2"}) team.slack.directory().erase(channel);
  team.run(11min);
  EXPECT_THAT(team.titles("", {kReader}), ElementsAre("Over"));
}

TEST(ChannelPrivacy, AnAssignmentShowsAGuestNothingOfAChannelThatTheyAreNotIn) {
  ApiTeam team;
  team.slack.directory().add({"C1", "open", false, {kBotUserId, "U1"}});
  team.ir("declare Breach\nadd rotate the keys <@U2> <@U4>");
  team.run(10s);
  EXPECT_THAT(team.dms("U2"), ElementsAre(HasSubstr("rotate")));
  EXPECT_THAT(team.dms("U4"), ElementsAre(AllOf(HasSubstr("task #1"), Not(HasSubstr("Breach")),
                                                Not(HasSubstr("rotate")))));
}

}  // namespace
}  // namespace tests::api
