// Telling a user's own changes from Muster's, over long histories.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "crdt/base/rng.h"
#include "slack/workspace/persona/model/plan.h"
#include "slack/workspace/persona/model/profile.h"
#include "tests/support/case_count.h"
#include "tests/support/seed.h"

namespace slack::persona {
namespace {

using namespace std::chrono_literals;

// One user, with a Slack that applies and echoes every name at once.
struct NameStory {
  User user{Mode::kActive, {{":a:", {"Persona A"}}, {":b:", {"Persona B"}}}};
  Sighting profile{.time = crdt::WallTime(1'000h), .values = {"Own 0"}};

  void report(std::chrono::seconds later) {
    profile.time += later;
    profile.expected = user.persona_for(profile.emoji);
    user.history.observe("", profile, false);
    if (auto write = plan_profile(user, {}, profile.time).writes[kName]) {
      write->confirmed = true;
      user.history.record("", *write);
      profile.values[kName] = write->content;
      report(1s);
    }
  }
};

TEST(PersonaHistory, KeepsTheOwnNameAndStaysBounded) {
  for (int seed = 1; seed <= tests::case_count(6, 60); ++seed) {
    crdt::Rng rng(tests::seed_of(seed));
    NameStory story;
    story.report(0s);
    std::string own = "Own 0";
    for (int step = 0; step < 400; ++step) {
      std::string expected = story.profile.values[kName];
      const std::string emoji = std::array{"", ":a:", ":b:"}[rng.below(3)];
      if (rng.below(4) == 0) {
        expected = own = story.profile.values[kName] = "Own " + std::to_string(rng.below(3));
      } else if (std::exchange(story.profile.emoji, emoji) != emoji) {
        expected = emoji.empty() ? own : story.user.pairs[emoji].name;
      }
      story.report(std::chrono::seconds(1 + rng.below(seed % 3 == 0 ? 2 : 1'200)));
      ASSERT_EQ(story.profile.values[kName], expected) << "seed " << seed << ", step " << step;
      ASSERT_LE(story.user.history.sightings.size() + story.user.history.writes.size(), 400U);
    }
  }
}

TEST(PersonaHistory, AUserCanAdoptAFormerPersonasName) {
  NameStory story;
  story.profile.emoji = ":a:";
  story.report(0s);
  story.profile.emoji = "";
  story.report(10s);
  story.profile.values[kName] = "Persona A";
  story.report(120s);
  EXPECT_EQ(story.user.history.state().halves[kName].own, "Persona A");
}

TEST(PersonaHistory, RestoringAChangeThatAReadHasFoundDoesNotHideIt) {
  NameStory story;
  story.report(0s);
  ProfileHistory& history = story.user.history;
  const crdt::WallTime time = story.profile.time + 10s;
  history.observe("", {.time = time, .values = {"Own 1"}, .read_until = time + 2s}, true);
  history.observe("", {.time = time + 300ms, .values = {"Own 0"}}, true);
  history.record("", {.content = "Own 1", .restores = true, .value = "Own 1"});
  history.observe("", {.time = time + 800ms, .values = {"Own 1"}}, true);
  EXPECT_EQ(history.state().halves[kName].own, "Own 1");
}

// One side of a partition takes the other's upload for the user's own photo, and restores it.
TEST(PersonaHistory, AMistakenRestoreDoesNotMakeAPersonasPhotoTheUsersOwn) {
  for (const bool has_event : {true, false}) {
    ProfileHistory history;
    const crdt::WallTime time(1'000h);
    history.observe("", {.time = time}, true);
    history.record("", {.half = kPhoto, .content = "persona", .confirmed = true, .value = "first"});
    history.observe("", {.time = time + 5'500ms, .values = {"", "first"}}, true);
    history.record("", {.half = kPhoto,
                        .content = "copy",
                        .restores = true,
                        .replaces = "first",
                        .confirmed = true,
                        .value = "second"});
    history.observe("", {.time = time + 5s, .values = {"", "second"}, .read_until = time + 7s},
                    true);
    if (has_event) history.observe("", {.time = time + 5'800ms, .values = {"", "second"}}, true);
    EXPECT_EQ(history.state().halves[kPhoto].own, "") << has_event;
    EXPECT_TRUE(shows_persona(history)) << has_event;
  }
}

TEST(PersonaHistory, AnEventFromJustBeforeAReadIsNoChangeByHand) {
  NameStory story;
  story.profile.emoji = ":a:";
  story.report(0s);
  ProfileHistory& history = story.user.history;
  const crdt::WallTime time = story.profile.time + 5min;
  history.observe("", {.time = time, .values = {"Own 1"}, .read_until = time + 2s}, false);
  history.observe("", {.time = time + 500ms, .values = {"Persona A"}}, false);
  EXPECT_EQ(history.state().halves[kName].own, "Own 1");
}

TEST(PersonaHistory, ALateEventOnAWholeSecondStaysLate) {
  const crdt::WallTime time(243s);
  const EventCallback callback{.event_time = time, .signed_at = time};
  EXPECT_EQ(change_time(callback, {{"event_ts", "243.000000"}}, time + 460ms), time);
  EXPECT_GT(change_time(callback, {}, time + 460ms), time + 460ms);
}

TEST(PersonaHistory, AStatusThatExpiredUnseenAndIsSetAgainAppliesAgain) {
  NameStory story;
  story.profile.emoji = ":a:";
  story.profile.expires = story.profile.time + 1min;
  story.report(0s);
  story.profile.values[kName] = "Own 1";
  story.report(10s);
  story.profile.expires = {};
  story.report(2min);
  EXPECT_EQ(story.profile.values[kName], "Persona A");
}

TEST(PersonaHistory, AnUnansweredRestoreDoesNotCountAsDone) {
  NameStory story;
  story.profile.emoji = ":a:";
  story.report(0s);
  ProfileHistory& history = story.user.history;
  const std::string key = history.record("", {.content = "Own 0", .restores = true});
  EXPECT_TRUE(shows_persona(history));
  history.writes[key].confirmed = true;
  EXPECT_FALSE(shows_persona(history));
}

TEST(PersonaHistory, ReadsAnExpiryBeyond32BitsAndKeepsOmittedFields) {
  NameStory story;
  story.report(0s);
  const Sighting sighting =
      read_sighting({{"status_emoji", "🔥"}, {"status_expiration", 2'841'800'400}}, story.user);
  EXPECT_EQ(sighting.emoji, ":fire:");
  EXPECT_EQ(sighting.expires, crdt::WallTime(2'841'800'400s));
  EXPECT_EQ(sighting.values[kName], "Own 0");
}

}  // namespace
}  // namespace slack::persona
