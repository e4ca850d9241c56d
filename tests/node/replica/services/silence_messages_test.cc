// What pages and a service's channel say about alerts that are silent or no longer reported.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

class SilenceMessages : public testing::Test {
 protected:
  std::string shown() {
    team.wait(15s);
    return team.slack.messages("CSHOP").at(0).blocks;
  }

  void press(const std::string& label) {
    const std::string message = R"({"blocks":)" + shown() + '}';
    team.act(team.slack.client().press(team.now(), "U1", message, label, "CSHOP"), 1);
    team.wait(1s);
  }

  Shop team{R"({"services": {"shop": {"channel": "CSHOP"}}})"};
};

TEST_F(SilenceMessages, AnAcknowledgementCanBeRenewedAndAStaleAlertClosed) {
  team.trigger("Disk");
  press("Acknowledge");
  EXPECT_THAT(shown(), AllOf(HasSubstr("Acknowledged by <@U1> until"), Not(HasSubstr("Close"))));
  team.stop_until(team.now() + 20h);
  press("Renew");
  team.stop_until(team.now() + 20h);
  EXPECT_THAT(shown(), HasSubstr("Acknowledged by"));
  team.stop_until(team.now() + 5h);
  EXPECT_THAT(shown(), AllOf(HasSubstr("Stale: "), HasSubstr("\"Acknowledge\"")));
  press("Close");
  EXPECT_THAT(shown(), HasSubstr("Closed by <@U1>"));
}

TEST_F(SilenceMessages, TheChannelSaysThatMusterClosedAnAlert) {
  team.apply(json::parse(
      R"({"services": {"shop": {"policy": "checkout", "channel": "CSHOP",
                                "close_after": "1m"}}})"));
  team.trigger("Disk");
  press("Acknowledge");
  team.wait(1min);
  EXPECT_THAT(shown(), AllOf(HasSubstr("Closed by Muster"), Not(HasSubstr("Resolved"))));
}

TEST_F(SilenceMessages, APageSaysHowOldTheLastReportIs) {
  team.trigger("Disk");
  EXPECT_THAT(team.last("ntfy").call.body, Not(HasSubstr("last reported")));
  team.say("Disk", "snooze 2h");
  team.stop_until(team.now() + 3h);
  team.wait(15s);
  EXPECT_THAT(team.last("ntfy").call.body, HasSubstr("It was last reported 3"));
}

}  // namespace
}  // namespace tests::paging
