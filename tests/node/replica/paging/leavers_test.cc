// A person who has left is out of every rota, feed and link, however Muster learned of it.
#include "slack/workspace/directory/member_list.h"
#include "tests/node/replica/sign_in/team.h"

namespace tests::sign_in {
namespace {

// In the tests' time, it is the week of the first participant.
json rota_of(const std::vector<std::string>& participants) {
  json file = json::parse(R"({
    "schedules": {"primary": {"layers": [{"start": "2026-09-21T07:00", "period": {"weeks": 1}}]}},
    "policies": {"checkout": {"steps": [{"notify": [{"schedule": "primary"}], "wait": "1m"},
                                        {"notify": [{"person": "U2"}]}]}}})");
  file["schedules"]["primary"]["layers"][0]["participants"] = participants;
  return file;
}

json person_on_call(api::ApiTeam& team) {
  return team.read("/schedules/primary/on-call", {.peer = 1})["person"];
}

// The problems of `muster doctor` that are about leavers.
std::string leaver_problems(api::ApiTeam& team) {
  std::string text;
  const json found = team.read("/on-call/warnings");
  for (const json& one : found["warnings"]) {
    if (one["code"] == "deactivated-person" && one["urgent"] == true) text += one["message"];
  }
  return text;
}

std::ptrdiff_t leaver_notices(const api::ApiTeam& team, const std::string& user) {
  return std::ranges::count_if(team.slack.messages('D' + user), [](const auto& message) {
    return message.blocks.contains("is deactivated");
  });
}

void read_member_list_again(SignInTeam& team) {
  team.skip(24h);
  team.cluster.pass(1h);
}

using LeaveBy = void (*)(SignInTeam&);

void expect_ann_is_out_after(LeaveBy leave) {
  SignInTeam team(rota_of({"U1", "U2", "U3"}));
  const std::string url = team.write("POST", "/people/U1/calendar", {})["url"];
  const std::string feed = url.substr(url.find("/paging/"));
  team.wait(15s);
  ASSERT_EQ(team.open("GET", feed).status, 200);
  leave(team);
  team.wait(15s);
  EXPECT_EQ(person_on_call(team), nullptr);
  EXPECT_EQ(team.open("GET", feed, 2).status, 404);
  EXPECT_EQ(team.by_operator("U1"), "");
  EXPECT_THAT(leaver_problems(team), HasSubstr(" is deactivated, so nobody is on call"));
  EXPECT_EQ(leaver_notices(team, "U1"), 0);
  EXPECT_EQ(leaver_notices(team, "U3"), 1);
  team.fire();
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy bob"));
}

TEST(Leavers, AreOutAfterSlacksEvent) {
  expect_ann_is_out_after(
      [](SignInTeam& team) { team.change_user({.id = "U1", .deleted = true}, true); });
}

TEST(Leavers, AreOutAfterTheDailyList) {
  expect_ann_is_out_after([](SignInTeam& team) {
    team.change_user({.id = "U1", .deleted = true}, false);
    read_member_list_again(team);
  });
}

TEST(Leavers, AreOutAfterALookup) {
  expect_ann_is_out_after([](SignInTeam& team) {
    team.change_user({.id = "U1", .deleted = true}, false);
    team.by_operator("U1");  // Muster asks Slack about each new session.
  });
}

TEST(Leavers, AreOutAfterAnOperatorSaysSo) {
  expect_ann_is_out_after([](SignInTeam& team) {
    team.apply({{"people", {{"U1", {{"deactivated", "2026-09-21T08:00:00Z"}}}}}});
  });
}

TEST(Leavers, APlannedDateDoesNotOutlastSlacksDeactivation) {
  expect_ann_is_out_after([](SignInTeam& team) {
    team.apply({{"people", {{"U1", {{"deactivated", "2040-01-01T00:00:00Z"}}}}}});
    team.change_user({.id = "U1", .deleted = true}, true);
  });
}

TEST(Leavers, AreOutIfMusterLearnedItBeforeThereWereSchedules) {
  api::ApiTeam team;
  team.slack.users().add({.id = "U5", .real_name = "Never used Muster", .deleted = true});
  team.cluster.pass(11min);
  team.slack.users().add({.id = "U3", .deleted = true});
  team.slack.users().set_name(team.now(), "U3", "cy");
  team.run(1s);
  team.outage = true;
  for (const std::string leaver : {"U3", "U5"}) {
    const json applied = team.write("POST", "//apply", rota_of({leaver, "U2"}));
    EXPECT_THAT(applied["warnings"].dump(), HasSubstr(leaver + " is deactivated"));
    EXPECT_EQ(person_on_call(team), nullptr);
  }
  EXPECT_EQ(team.stores_with("Never used Muster"), 0);
}

TEST(Leavers, AreBackWhenTheDailyListSaysSo) {
  SignInTeam team(rota_of({"U1", "U2"}));
  team.change_user({.id = "U1", .deleted = true}, true);
  team.wait(15s);
  ASSERT_EQ(leaver_notices(team, "U2"), 1);
  team.change_user({.id = "U1"}, false);
  read_member_list_again(team);
  EXPECT_EQ(person_on_call(team), "U1");
  EXPECT_EQ(leaver_problems(team), "");
  team.apply({{"people", {{"U1", {{"deactivated", "2026-09-22T08:00:00Z"}}}}}});
  team.wait(15s);
  EXPECT_EQ(leaver_notices(team, "U2"), 2);
}

TEST(Leavers, AreAnnouncedOnceAndAreAProblemUntilTheirTurnsAreCovered) {
  SignInTeam team(rota_of({"U2", "U3", "U1"}));
  team.change_user({.id = "U1", .deleted = true}, true);
  team.wait(15s);
  ASSERT_EQ(leaver_notices(team, "U2"), 1);
  EXPECT_THAT(team.slack.messages("DU2").back().blocks, HasSubstr("Nobody is on call from"));
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.crash(peer);
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.start(peer);
  team.skip(2h);
  EXPECT_THAT(leaver_problems(team), HasSubstr("from Mon 5 Oct 2026 07:00 UTC to Mon 12 Oct"));
  json file = rota_of({"U2", "U3", "U1"});
  file["schedules"]["primary"]["layers"][0]["edits"] =
      json::parse(R"([{"at": "2026-09-22T00:00:00Z", "participants": ["U2", "U3"]}])");
  team.apply(file);
  team.wait(15s);
  EXPECT_EQ(leaver_problems(team), "");
  EXPECT_EQ(leaver_notices(team, "U2"), 1);
  EXPECT_EQ(leaver_notices(team, "U3"), 1);
}

TEST(Leavers, WhoseTurnsFallToALowerLayerAreAnnouncedButNoProblem) {
  json file = rota_of({"U3"});
  json& layers = file["schedules"]["primary"]["layers"];
  layers.push_back(rota_of({"U1", "U2"})["schedules"]["primary"]["layers"][0]);
  SignInTeam team(file);
  team.change_user({.id = "U1", .deleted = true}, true);
  team.wait(15s);
  EXPECT_EQ(person_on_call(team), "U3");
  EXPECT_EQ(leaver_notices(team, "U3"), 1);
  EXPECT_EQ(leaver_problems(team), "");
}

TEST(Leavers, BeyondTheListsLimitAreStoredIfAScheduleNamesThem) {
  api::ApiTeam team;
  for (std::size_t i = 0; i < slack::directory::MemberList::kLeaversMax; ++i) {
    team.slack.users().add({.id = "UL" + std::to_string(i), .deleted = true});
  }
  for (const char* id : {"UZ1", "UZ2"}) team.slack.users().add({.id = id, .deleted = true});
  team.write("POST", "//apply", rota_of({"UZ1"}));
  team.cluster.pass(13min);
  EXPECT_EQ(person_on_call(team), nullptr);
  team.write("POST", "//apply", rota_of({"UZ2"}));
  EXPECT_EQ(person_on_call(team), "UZ2");
}

}  // namespace
}  // namespace tests::sign_in
