// An answer that Slack delivers late applies only to the pages that its sender could have seen.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

struct LateAnswers : testing::Test {
  // Ann types a mention. Returns its events, which have not reached Muster.
  std::vector<std::string> type(const std::string& text) {
    team.run(1s);
    team.slack.people().say(team.now(), "C1", "U1", "<@UMUSTER> " + text);
    return team.take_events();
  }

  void retry(const std::vector<std::string>& events) {
    for (const std::string& event : events) EXPECT_EQ(team.send(event, 0, true).status, 200);
    team.wait(1s);
  }

  Shop team;
};

TEST_F(LateAnswers, LeaveAnAlertThatFiredLater) {
  team.ir("add look");  // The app joins the channel.
  const std::vector<std::vector<std::string>> typed{type("ack"), type("ack all"), type("snooze 1h"),
                                                    type("cancel page")};
  team.wait(5min);
  team.trigger("Disk");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  for (const auto& events : typed) {
    retry(events);
    EXPECT_THAT(team.last_ephemeral("U1"), HasSubstr("began after you typed"));
  }
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
}

TEST_F(LateAnswers, LeaveALaterPageOfTheIncident) {
  team.ir("declare Down");
  const auto typed = type("ack");
  team.wait(1min);
  team.ir("page checkout", "U3");
  team.wait(1s);
  retry(typed);
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob"));
}

TEST_F(LateAnswers, StillAnswerAnEarlierAlert) {
  team.ir("add look");
  team.trigger("Disk");
  const auto typed = type("ack");
  team.wait(20s);
  team.trigger("Memory");
  retry(typed);
  EXPECT_THAT(team.last_ephemeral("U1"),
              AllOf(HasSubstr("This covers Disk."), HasSubstr("Still ringing for you: Memory.")));
}

TEST_F(LateAnswers, LeaveANamedAlertThatHasFiredAgain) {
  team.ir("add look");
  team.trigger("Disk");
  const auto typed = type("alert " + team.listed("Disk")["id"].get<std::string>() + " ack");
  team.recover("Disk");
  team.wait(5min);
  team.trigger("Disk");
  retry(typed);
  EXPECT_THAT(team.last_ephemeral("U1"), HasSubstr("after you typed"));
  team.wait(1min);
  EXPECT_THAT(team.news(), Contains("ntfy bob"));
}

}  // namespace
}  // namespace tests::paging
