// Several people on call, swaps, the user group and the report of hours.
#include <random>

#include "slack/base/text/calendar.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

// In the tests' time, 21 September 2026, it is Ann's week.
constexpr const char* kRota = R"({"services": {"shop": {"policy": "rota"}},
    "schedules": {"rota": {"zone": "Europe/Berlin", "slack_group": "@oncall", "layers":
    [{"start": "2026-09-21T09:00", "period": {"weeks": 1}, "participants": ["U1", "U2",
      "U3"]}]}}})";

json on_duty(Shop& team, std::size_t peer = 0) {
  return team.read("/schedules/rota/on-call", {.peer = peer})["people"];
}

TEST(Schedules, PageEveryoneWhoIsOnCallAndAGiftReplacesOnlyTheGiver) {
  Shop team(kRota);
  json file = json::parse(kRota);
  file["schedules"]["rota"]["layers"][0]["participants"][0] = {"U1", "U2"};
  team.apply(file);
  EXPECT_EQ(team.read("/schedules/rota/on-call")["person"], "U1");
  team.trigger("Disk");
  EXPECT_THAT(team.news(), UnorderedElementsAre("ntfy ann", "ntfy bob"));
  EXPECT_THAT(team.ir("oncall give <@U3|cy> 10m", "U2"), HasSubstr("Done"));
  EXPECT_EQ(on_duty(team), json::parse(R"(["U1", "U3"])"));
  team.write("POST", "/schedules/rota/overrides",
             {{"person", "U2"}, {"adds", true}, {"end", slack::timestamp_text(team.now() + 1h)}});
  EXPECT_THAT(on_duty(team), UnorderedElementsAre("U1", "U2", "U3"));
}

TEST(Schedules, ASwapChangesNothingUntilAColleagueAccepts) {
  Shop team(kRota);
  const auto told = [&](const std::string& user) {
    std::string all;
    for (const auto& message : team.slack.messages('D' + user)) all += message.blocks;
    return all;
  };
  EXPECT_THAT(team.ir("oncall swap"), HasSubstr("stays yours"));
  team.wait(20s);
  EXPECT_EQ(on_duty(team), json::array({"U1"}));
  EXPECT_THAT(told("U2"), HasSubstr("<@U1> asks who can cover"));
  EXPECT_THAT(team.ir("oncall accept"), HasSubstr("no such open request"));
  EXPECT_THAT(team.ir("oncall accept", "U3"), HasSubstr("Done"));
  EXPECT_THAT(team.ir("oncall accept", "U2"), HasSubstr("no such open request"));
  team.trigger("Disk");
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  team.wait(20s);
  EXPECT_THAT(told("U1"), HasSubstr("<@U3> is on call now"));
}

TEST(Schedules, OnlyItsOwnerWithdrawsASwap) {
  Shop team(kRota);
  const api::Via ann{team.sign_in_from_slack("U1")};
  const api::Via bob{team.sign_in_from_slack("U2")};
  const json day{{"end", slack::timestamp_text(team.now() + 24h)}};
  EXPECT_EQ(team.call("POST", "/schedules/rota/swaps", day).status, 403);
  EXPECT_EQ(team.call("POST", "/schedules/rota/swaps", day, bob).status, 422);
  const std::string path = "/schedules/rota/swaps/" +
                           team.write("POST", "/schedules/rota/swaps", day, ann).value("id", "");
  EXPECT_EQ(team.call("POST", path + "/accept", {}, ann).status, 422);
  EXPECT_EQ(team.call("DELETE", path, {}, bob).status, 403);
  team.write("DELETE", path, {}, ann);
  EXPECT_EQ(team.call("POST", path + "/accept", {}, bob).status, 404);
}

// Ann asks. She withdraws and her colleagues accept, at random peers, while one is cut off.
TEST(Schedules, AfterAPartitionOnePersonWhoHasAgreedHasTheSwappedShift) {
  for (unsigned seed = 0; seed < 12; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    Shop team(kRota);
    const std::vector<std::string> sessions{team.sign_in_from_slack("U1"),
                                            team.sign_in_from_slack("U2"),
                                            team.sign_in_from_slack("U3")};
    const json day{{"end", slack::timestamp_text(team.now() + 24h)}};
    const std::string path =
        "/schedules/rota/swaps/" +
        team.write("POST", "/schedules/rota/swaps", day, {sessions[0]}).value("id", "");
    team.wait(2s);
    team.split_off(2);
    std::set<std::string> agreed;
    for (int step = 0; step < 4; ++step) {
      const std::size_t who = random() % 3;
      const api::Via via{sessions[who], random() % 2 * 2};
      const int status = (who == 0 ? team.call("DELETE", path, {}, via)
                                   : team.call("POST", path + "/accept", {}, via))
                             .status;
      if (who > 0 && status == 200) agreed.insert('U' + std::to_string(who + 1));
      team.wait(1s);
    }
    team.rejoin();
    if (agreed.empty()) agreed.insert("U1");
    const std::vector<std::string> people = on_duty(team);
    EXPECT_THAT(people, ElementsAre(testing::AnyOfArray(agreed)));
    EXPECT_EQ(on_duty(team, 2), people);
  }
}

TEST(Schedules, AUserGroupFollowsAndAMissingOneIsReported) {
  Shop team(kRota);
  const auto members = [&] {
    team.wait(20s);
    return team.slack.user_groups().by_id.at("S0ONCALL1").users;
  };
  EXPECT_EQ(members(), "U1");
  team.ir("oncall give <@U2|bob> 2m");
  EXPECT_EQ(members(), "U2");
  team.wait(2min);
  EXPECT_EQ(members(), "U1");
  json file = json::parse(kRota);
  file["schedules"]["rota"]["slack_group"] = "onkall";
  team.apply(file);
  team.wait(20s);
  EXPECT_THAT(team.read("/on-call/warnings").dump(), HasSubstr("onkall"));
}

TEST(Schedules, TheReportCountsNightsAndWeekendsAcrossAClockChange) {
  Shop team(kRota);
  for (const std::string user : {"U2", "U3"})
    team.write("PUT", "/people/" + user + "/zone", {{"zone", "Europe/Berlin"}});
  // Bob has the week from 19 October, whose Saturday night has an extra hour.
  const std::string csv =
      team.call("GET", "/on-call/hours?from=2026-10-19T07:00:00Z&to=2026-10-26T09:00:00Z")
          .reply.body;
  EXPECT_EQ(csv,
            "person,name,zone,schedules,hours,night_hours,weekend_hours,night_or_weekend_hours,"
            "pages,night_pages,incident_hours\r\n"
            "U2,Bob,Europe/Berlin,rota,169.00,57.00,49.00,89.00,0,0,0.00\r\n"
            "U3,Cy,Europe/Berlin,rota,1.00,0.00,0.00,0.00,0,0,0.00\r\n");
  EXPECT_EQ(team.call("GET", "/on-call/hours?from=2026-01-01&to=2027-01-01").status, 400);
}

TEST(Schedules, AGuestOnCallIsLeftOutOfTheUserGroup) {
  Shop team(kRota);
  team.sign_in_from_slack("U4");
  json file = json::parse(kRota);
  file["schedules"]["rota"]["layers"][0]["participants"] = json::parse(R"([["U2", "U4"]])");
  team.apply(file);
  team.wait(20s);
  EXPECT_EQ(team.slack.user_groups().by_id.at("S0ONCALL1").users, "U2");
}

}  // namespace
}  // namespace tests::paging
