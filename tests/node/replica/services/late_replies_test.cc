// A reply to a text acknowledges only what its sender has been told about.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

// Ann is texted 20 seconds after a page begins. She has had a text about "Disk".
struct LateReplies : testing::Test {
  LateReplies() {
    team.trigger("Disk");
    team.wait(22s);
    EXPECT_THAT(team.news(), ElementsAre("sms +15005550001"));
  }

  std::string reply(const std::string& body, std::size_t peer = 0) {
    return team.from_twilio("/paging/twilio/sms", {{"From", "+15005550001"}, {"Body", body}}, peer)
        .body;
  }

  Shop team{ann_has(R"([{"sms": "+15005550001", "after": "20s"}])").dump()};
};

TEST_F(LateReplies, DoNotAcknowledgeAnAlertThatWasNotTexted) {
  const std::string old_code = first_match(team.last("sms").fields["Body"], R"((ACK \d+))");
  team.recover("Disk");
  team.trigger("Payments");
  for (const std::string& body : {std::string("ok"), old_code})
    EXPECT_THAT(reply(body), AllOf(HasSubstr("Not acknowledged"), HasSubstr("Payments")));
  team.wait(65s);
  EXPECT_THAT(team.news(), ElementsAre("sms +15005550001", "ntfy bob"));
}

TEST_F(LateReplies, LearnWhatTheyHaveAcknowledgedAndTheCodeOfWhatStillWaits) {
  team.trigger("<Pay>");
  const std::string response = reply("ok", 1);
  EXPECT_THAT(response, AllOf(testing::ContainsRegex("Acknowledged .*Disk.*Still waiting.*Pay"),
                              Not(HasSubstr("<Pay>"))));
  EXPECT_EQ(team.listed("Disk", 1)["attention"], "acknowledged");
  EXPECT_EQ(team.listed("<Pay>", 1)["attention"], "escalating");
  reply(first_match(response, R"((ACK \d+))"));
  EXPECT_EQ(team.listed("<Pay>")["attention"], "acknowledged");
}

TEST_F(LateReplies, DoNotAcknowledgeAnAlertWhoseTextDidNotArrive) {
  team.trigger("Payments");
  team.wait(22s);
  team.from_twilio(first_match(team.last("sms").fields["StatusCallback"], "page.test(.+)"),
                   {{"MessageStatus", "undelivered"}, {"ErrorCode", "30007"}});
  reply("ok");
  EXPECT_EQ(team.listed("Disk")["attention"], "acknowledged");
  EXPECT_EQ(team.listed("Payments")["attention"], "escalating");
}

}  // namespace
}  // namespace tests::paging
