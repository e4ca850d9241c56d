// The request queue and the dead-letter queue, with ten places each.
#include <gmock/gmock.h>

#include "slack/workspace/persona/model/settings.h"
#include "tests/node/replica/app/world.h"

namespace tests::app {
namespace {

using namespace std::chrono_literals;

// Slack holds back all names, and users 0 to 9 fill the request queue.
struct PersonaQueue : testing::Test, World {
  PersonaQueue()
      : World([](slack::AppSettings& app) {
          app.of<slack::PersonaSettings>().queue_size =
              app.of<slack::PersonaSettings>().dead_letter_size = 10;
        }) {
    for (int i = 0; i <= 20; ++i) enroll(user(i));
    rate_limited = "users.profile.set";
    for (int i = 0; i < 10; ++i) EXPECT_EQ(send(event(i), i % 3).status, 200);
  }

  static std::string user(int index) { return "U" + std::to_string(100 + index); }

  std::string event(int index, const std::string& emoji = ":palm_tree:") {
    slack.users().set_status(now(), user(index), emoji);
    return take_events().at(0);
  }

  void fill_dead_letters() {
    for (int i = 10; i < 20; ++i) {
      const std::string body = event(i);
      const auto first = send(body, i % 3);
      EXPECT_EQ(first.status, 503);
      EXPECT_EQ(header_of(first, "X-Slack-No-Retry"), "");
      EXPECT_EQ(send(body, (i + 1) % 3, true).status, 200);
      EXPECT_EQ(listed(user(i))["queue"], "dead_letter");
    }
  }
};

TEST_F(PersonaQueue, StopsRetriesWhenBothAreFullButTakesAQueuedUsersNewerRequest) {
  fill_dead_letters();
  const std::string body = event(20);
  for (const bool retry : {false, true}) {
    const auto reply = send(body, 0, retry);
    EXPECT_EQ(reply.status, 503);
    EXPECT_EQ(header_of(reply, "X-Slack-No-Retry"), "1");
  }
  for (const int index : {3, 13}) {
    onboard(user(index), {{"fire", {{"name", "Busy"}}}});
    EXPECT_EQ(send(event(index, ":fire:")).status, 200);
  }
  EXPECT_EQ(get("/status")["backlogs"]["persona"]["waiting"], 20);
  rate_limited.clear();
  run(120s);
  EXPECT_EQ(profile(user(3)).first, "Busy");
  EXPECT_EQ(profile(user(13)).first, "Busy");
  EXPECT_EQ(slack.calls("users.profile.set"), 20U);
}

TEST_F(PersonaQueue, RequestsThatKeepFailingMakeRoomAndAreStillRetried) {
  fill_dead_letters();
  rate_limited.clear();
  slack.refuse("users.setPhoto", "internal_error");
  run(240s);
  EXPECT_EQ(profile(user(19)).first, kAwayProfile.first);
  std::string backlogs;
  for (const std::size_t peer : {0, 1, 2}) backlogs += get("/status", peer)["backlogs"].dump();
  EXPECT_THAT(backlogs, testing::HasSubstr("internal_error"));
  slack.refuse("users.setPhoto", "");
  run(150s);
  for (int i = 0; i < 20; ++i) EXPECT_EQ(profile(user(i)), kAwayProfile) << i;
}

TEST_F(PersonaQueue, SurvivesACrashOfAllPeersAndRefillsWhenEmpty) {
  fill_dead_letters();
  for (const std::size_t peer : {0, 1, 2}) cluster.crash(peer);
  for (const std::size_t peer : {0, 1, 2}) cluster.start(peer);
  rate_limited.clear();
  for (int i = 0; i < 120 && profile(user(10)) == kOwnProfile; ++i) run(1s);
  for (int i = 0; i < 10; ++i) EXPECT_EQ(profile(user(i)), kAwayProfile) << i;
  run(60s);
  for (int i = 10; i < 20; ++i) EXPECT_EQ(profile(user(i)), kAwayProfile) << i;
  EXPECT_TRUE(get("/status")["backlogs"]["persona"].is_null());
}

}  // namespace
}  // namespace tests::app
