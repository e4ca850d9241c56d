// Pushover wakes people, and stops.
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

const json kAnnHasPushover = ann_has(R"([{"pushover": "annkey"}])");

TEST(Pushover, NoActiveDevicesIsAFailureOfTheContact) {
  Pager team(ann_has(R"([{"pushover": "nodevice"}])"));
  team.fire();
  team.wait(3s);
  EXPECT_EQ(team.count("pushover"), 1);
  EXPECT_THAT(team.received(), Contains("ntfy bob"));
  EXPECT_THAT(team.posts("page", "DU1"), SizeIs(1));
  EXPECT_EQ(team.only().mentions("by pushover: the user has no active devices"), 1);
  EXPECT_THAT(team.warning("failing-contact"), HasSubstr("Ann by pushover"));
  EXPECT_EQ(team.test_page("/people/U1")["results"][0]["error"],
            R"(the user has no active devices: "no active devices to send to")");
  team.apply(kAnnHasPushover);
  EXPECT_EQ(team.warning("failing-contact"), "");
}

TEST(Pushover, ATestIsAnEmergencyPushThatSoonExpires) {
  Pager team(kAnnHasPushover);
  team.test_page("/people/U1");
  EXPECT_EQ(team.last("pushover").fields["priority"], "2");
  EXPECT_EQ(team.last("pushover").fields["expire"], "120");
}

TEST(Pushover, ItsCallbackAcknowledgesAndSignsNobodyIn) {
  Pager team(kAnnHasPushover);
  const std::string incident = team.fire();
  team.wait(1s);
  const std::string query = first_match(team.last("pushover").fields["callback"], R"((\?.+))");
  EXPECT_THAT(app::header_of(team.open("POST", "/paging/sign-in" + query), "Location"),
              Not(HasSubstr("/link/")));
  EXPECT_EQ(team.open("POST", "/paging/ack" + query).status, 200);
  EXPECT_EQ(team.state_of(incident), "acknowledged");
}

TEST(Pushover, AnAnswerToAnEarlierPushIsFetchedAndStopsAllOfThem) {
  json file = kAnnHasPushover;
  file["policies"]["checkout"] =
      json::parse(R"({"steps": [{"notify": [{"person": "U1"}], "wait": "20s"}], "repeat": 5})");
  Pager team(file);
  const std::string incident = team.fire();
  team.wait(45s);
  ASSERT_THAT(team.providers.ringing, SizeIs(3));
  EXPECT_EQ(team.state_of(incident), "escalating");
  team.providers.acknowledged.insert("r1");
  team.wait(12s);
  EXPECT_EQ(team.state_of(incident), "acknowledged");
  EXPECT_THAT(team.providers.ringing, IsEmpty());
  const std::size_t polls = team.count("receipt");
  team.wait(2min);
  EXPECT_EQ(team.count("receipt"), polls);
}

// Returns the incidents of three pages that share one push.
std::vector<std::string> bundle_three(Pager& team) {
  team.fault = [](const Request&) { return slack::HttpResult{500}; };
  std::vector<std::string> incidents{team.fire("a"), team.fire("b"), team.fire("c")};
  team.wait(2s);
  team.fault = {};
  team.wait(10s);
  EXPECT_THAT(team.last("pushover").fields.value("title", ""), HasSubstr("3 pages"));
  return incidents;
}

TEST(Pushover, ABundleRingsUntilItsLastPageHasEnded) {
  Pager team(kAnnHasPushover);
  for (const std::string& incident : bundle_three(team)) {
    EXPECT_THAT(team.providers.ringing, SizeIs(1));
    team.write("POST", incident + "/commands", {{"text", "ack"}});
    team.wait(3s);
  }
  EXPECT_THAT(team.providers.ringing, IsEmpty());
}

TEST(Pushover, AnAnswerToABundleAnswersAllOfItsPages) {
  Pager team(kAnnHasPushover);
  const std::vector<std::string> incidents = bundle_three(team);
  team.providers.acknowledged.insert("r1");
  team.wait(12s);
  for (const std::string& incident : incidents) EXPECT_EQ(team.state_of(incident), "acknowledged");
}

TEST(Pushover, ACancellationIsRetried) {
  Pager team(kAnnHasPushover);
  const std::string incident = team.fire();
  team.wait(1s);
  team.fault = [](const Request&) { return slack::HttpResult{500}; };
  team.write("POST", incident + "/commands", {{"text", "ack"}});
  team.wait(20s);
  EXPECT_THAT(team.providers.ringing, SizeIs(1));
  team.fault = {};
  team.wait(40s);
  EXPECT_THAT(team.providers.ringing, IsEmpty());
}

TEST(Pushover, APushWhoseReceiptWasLostIsCanceledToo) {
  Pager team(kAnnHasPushover);
  team.fault = [](const Request& request) {
    return request.channel == "pushover" ? std::optional(slack::HttpResult{0}) : std::nullopt;
  };
  const std::string incident = team.fire();
  team.wait(9s);
  ASSERT_THAT(team.providers.ringing, Not(IsEmpty()));
  team.write("POST", incident + "/commands", {{"text", "ack"}});
  team.wait(30s);
  EXPECT_THAT(team.providers.ringing, IsEmpty());
}

TEST(Pushover, APeerHasAtMostTwoRequestsUnderWay) {
  json file;
  for (const char* user : {"U1", "U2", "U3", "U4"}) {
    file["people"][user]["contacts"][0]["pushover"] = user;
    file["policies"]["checkout"]["steps"][0]["notify"].push_back({{"person", user}});
  }
  Pager team(file);
  team.fault = [](const Request&) { return slack::HttpResult{0}; };
  team.fire();
  team.wait(7s);
  EXPECT_EQ(team.count("pushover"), 2);
}

}  // namespace
}  // namespace tests::paging
