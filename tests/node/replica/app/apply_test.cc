// From a status event to the profile, and back to the user's own name and photo.
#include <gmock/gmock.h>

#include "slack/workspace/persona/model/settings.h"
#include "tests/node/replica/app/world.h"

namespace tests::app {
namespace {

using namespace std::chrono_literals;
using slack::fake::sample_picture;
using testing::HasSubstr;

struct PersonaApply : testing::Test, World {
  PersonaApply() { enroll(); }
};

TEST_F(PersonaApply, MakesTwoCallsAndNoneForEchoesRetriesOrLateEvents) {
  slack.users().set_status(now(), "U1", ":coffee:");
  slack.users().set_status(now(), "U1", ":palm_tree:");
  const auto events = take_events();
  calls.clear();
  send(events[1], 2);
  run();
  send(events[1], 0, true);
  send(events[0], 1);
  run(60s);
  EXPECT_EQ(profile(), kAwayProfile);
  ASSERT_EQ(calls.size(), 2U);
  EXPECT_EQ(calls[0].body, R"j({"profile":{"display_name":"Ann (away)"}})j");
  EXPECT_EQ(calls[1].method, "users.setPhoto");
}

TEST_F(PersonaApply, WritesNothingForOtherUsers) {
  slack.users().add({"U2", "Bob"});
  const auto before = get("/status").at("log_head");
  status(":palm_tree:", "U2");
  EXPECT_EQ(get("/status").at("log_head"), before);
}

TEST_F(PersonaApply, RestoresWhenTheEmojiIsClearedOrHasNoPair) {
  for (const char* emoji : {"", ":coffee:"}) {
    EXPECT_EQ(status(":palm_tree:"), kAwayProfile);
    EXPECT_EQ(status(emoji), kOwnProfile);
  }
  EXPECT_EQ(downloads, 2U);  // The pair's picture and the user's own, once each.
}

TEST_F(PersonaApply, RestoresAnEmptyNameAndAGeneratedAvatar) {
  slack.users().add({"U2"});
  enroll("U2");
  EXPECT_EQ(status(":palm_tree:", "U2"), kAwayProfile);
  EXPECT_EQ(status("", "U2"), Profile());
}

TEST_F(PersonaApply, RestoresAtExpiryWithoutAnEvent) {
  slack.users().set_status(now(), "U1", ":palm_tree:", now() + 30s);
  run(25s);
  EXPECT_EQ(profile(), kAwayProfile);
  cluster.pass(10s);
  EXPECT_EQ(profile(), kOwnProfile);
}

TEST_F(PersonaApply, AppliesHalfPairsAndTheDefaultPair) {
  onboard("U1", {{"fire", {{"name", "Busy"}}},
                 {"zzz", {{"picture", beach_url}}},
                 {"default", {{"name", "Here"}}}});
  EXPECT_EQ(status(":zzz:"), Profile("Ann", kBeachPhoto));
  EXPECT_EQ(status(":fire:"), Profile("Busy", kOwnPhoto));
  EXPECT_EQ(status(":coffee:"), Profile("Here", kOwnPhoto));
  EXPECT_EQ(status(""), Profile("Here", kOwnPhoto));
}

TEST_F(PersonaApply, MatchesAliasesAndPrefersTheExactSkinTone) {
  onboard("U1", {{"👍", {{"name", "Any"}}}, {":thumbsup::skin-tone-5:", {{"name", "Five"}}}});
  EXPECT_EQ(status(":thumbsup::skin-tone-2:").first, "Any");
  EXPECT_EQ(status(":+1::skin-tone-5:").first, "Five");
}

TEST_F(PersonaApply, KeepsChangesByHandAndRestoresThemLater) {
  const Profile changed{"Annie", sample_picture("new")};
  status(":palm_tree:");
  slack.users().set_name(now(), "U1", changed.first);
  slack.users().set_photo(now(), "U1", changed.second);
  run(30s);
  EXPECT_EQ(profile(), changed);
  EXPECT_EQ(status(""), changed);
  EXPECT_EQ(status(":palm_tree:"), kAwayProfile);
  EXPECT_EQ(status(""), changed);
}

TEST_F(PersonaApply, KeepsAChangeByHandWhenThePairEqualsTheOwnName) {
  onboard("U1", {{"default", {{"name", "Ann"}}}});
  slack.users().set_name(now(), "U1", "Ann Smith");
  run();
  EXPECT_EQ(profile().first, "Ann Smith");
}

TEST_F(PersonaApply, ReadsBeforeOverwritingAChangeWhoseEventWasLost) {
  status(":palm_tree:");
  slack.users().set_name(now(), "U1", "Annie");
  ASSERT_EQ(take_events().size(), 1U);
  type("/persona pause");
  run();
  EXPECT_EQ(profile(), Profile("Annie", kOwnPhoto));
}

TEST_F(PersonaApply, RecognizesItsOwnWriteAfterALostResponse) {
  for (const char* method : {"users.profile.set", "users.setPhoto"}) {
    loses_response = method;
    EXPECT_EQ(status(":palm_tree:"), kAwayProfile);
    EXPECT_EQ(status(""), kOwnProfile);
  }
  EXPECT_EQ(slack.calls("users.setPhoto"), 4U);
}

TEST_F(PersonaApply, APersonaUnknownToTheOtherSideDoesNotBecomeTheOriginal) {
  cluster.cut(0, 1);
  cluster.cut(0, 2);
  run(10s);
  onboard("U1", {{"fire", {{"name", "Busy"}, {"picture", beach_url}}}});
  slack.users().set_status(now(), "U1", ":fire:");
  send(take_events().at(0), 0);
  cluster.pass(2s);
  ASSERT_EQ(profile(), Profile("Busy", kBeachPhoto));
  for (const std::string& echo : take_events()) send(echo, 1);
  cluster.heal();
  run(10s);
  EXPECT_EQ(status(""), kOwnProfile);
}

TEST_F(PersonaApply, TheLaterOfPauseAndResumeCountsAlsoWhereItChangesNothing) {
  status(":palm_tree:");
  for (const bool pauses : {false, true}) {
    const std::string last = pauses ? "/persona pause" : "/persona resume";
    type(last);
    run();
    cluster.cut(0, 1);
    cluster.cut(0, 2);
    type(pauses ? "/persona resume" : "/persona pause");
    run(2s);
    send(slack.client().command(now(), "U1", last), 1);
    cluster.heal();
    run(60s);
    EXPECT_EQ(profile(), pauses ? kOwnProfile : kAwayProfile);
  }
  EXPECT_TRUE(slack.direct_messages("U1").empty());
}

TEST_F(PersonaApply, TellsTheUserOnceAboutARefusalAndAppliesTheOtherHalf) {
  slack.refuse("users.profile.set", "reserved_name");
  EXPECT_EQ(status(":palm_tree:"), Profile("Ann", kBeachPhoto));
  run(60s);
  EXPECT_EQ(slack.calls("users.profile.set"), 1U);
  status("");
  status(":palm_tree:");
  ASSERT_EQ(slack.direct_messages("U1").size(), 1U);
  EXPECT_THAT(slack.direct_messages("U1")[0].text, HasSubstr("reserved_name"));
  EXPECT_THAT(listed().value("error", ""), HasSubstr("reserved_name"));
  slack.refuse("users.profile.set", "");
  status("");
  EXPECT_EQ(status(":palm_tree:"), kAwayProfile);
  EXPECT_EQ(listed()["error"], "");
}

TEST_F(PersonaApply, LeavesAPhotoThatItCannotSave) {
  downloads_fail = true;
  EXPECT_EQ(status(":palm_tree:"), Profile(kAwayProfile.first, kOwnPhoto));
  EXPECT_THAT(slack.direct_messages("U1").at(0).text, HasSubstr("could not save"));
  downloads_fail = false;
  status("");
  EXPECT_EQ(status(":palm_tree:"), kAwayProfile);
}

TEST_F(PersonaApply, StaysWithinSlacksLimitsWhenAUserKeepsSwitching) {
  for (int i = 0; i < 41; ++i) {
    slack.users().set_status(now(), "U1", i % 2 == 0 ? ":palm_tree:" : "");
    run(1s);
  }
  run(60s);
  EXPECT_EQ(profile(), kAwayProfile);
  EXPECT_EQ(status(""), kOwnProfile);
}

TEST(PersonaSweep, RetriesARefusedRestore) {
  World world([](slack::AppSettings& app) { app.of<slack::PersonaSettings>().sweep_every = 30s; });
  world.enroll();
  world.status(":palm_tree:");
  world.slack.refuse("users.setPhoto", "bad_image");
  EXPECT_EQ(world.status("").second, kBeachPhoto);
  world.run(60s);
  world.slack.refuse("users.setPhoto", "");
  world.run(35s);
  EXPECT_EQ(world.profile(), kOwnProfile);
  EXPECT_EQ(world.slack.direct_messages("U1").size(), 1U);
}

TEST(PersonaSweep, RepairsAMissedEventAndOtherwiseWritesNothing) {
  World world([](slack::AppSettings& app) { app.of<slack::PersonaSettings>().sweep_every = 30s; });
  world.enroll();
  const auto before = world.get("/status").at("log_head");
  world.run(60s);
  EXPECT_EQ(world.get("/status").at("log_head"), before);
  world.slack.users().set_status(world.now(), "U1", ":palm_tree:");
  ASSERT_EQ(world.take_events().size(), 1U);
  world.run(35s);
  EXPECT_EQ(world.profile(), kAwayProfile);
}

}  // namespace
}  // namespace tests::app
