// The daily reading of Slack's member list.
#include "slack/workspace/directory/member_list.h"

#include "tests/node/replica/sign_in/team.h"

namespace tests::sign_in {
namespace {

std::ptrdiff_t lists_read(const api::ApiTeam& team) {
  return std::ranges::count(team.calls, slack::kListUsers, &node::ApiCall::method);
}

json names_like(api::ApiTeam& team, const std::string& text, const api::Via& via = {}) {
  json names = json::array();
  const json found = team.read("/people?q=" + text, via);
  for (const json& person : found["people"]) names.push_back(person["name"]);
  return names;
}

void add_members(api::ApiTeam& team, std::size_t count) {
  for (std::size_t i = 10'000; i < 10'000 + count; ++i) {
    team.slack.users().add({.id = "UM" + std::to_string(i), .real_name = "No" + std::to_string(i)});
  }
}

TEST(ApiMemberList, NamesPeopleWhoNeverUsedMusterOnEveryPeer) {
  api::ApiTeam team;
  add_members(team, 450);
  team.slack.users().add({.id = "U5", .real_name = "Left", .deleted = true});
  team.cluster.pass(9min);
  EXPECT_EQ(lists_read(team), 0);
  team.cluster.pass(2min);
  EXPECT_EQ(lists_read(team), 3);
  team.outage = true;
  const std::string incident = team.declare({{"title", "Down"}, {"lead", "UM10449"}});
  const api::Via via{kOperator, 2};
  EXPECT_EQ(team.read(incident, via)["lead"]["name"], "No10449");
  EXPECT_THAT(names_like(team, "no10200", via), ElementsAre("No10200"));
  EXPECT_THAT(names_like(team, "left", via), IsEmpty());
  EXPECT_THAT(team.call("POST", "/sign-ins", {{"user", "No1044"}}).reply.body,
              AllOf(HasSubstr("several users match"), HasSubstr("UM10440")));
}

TEST(ApiMemberList, IsReadOnceADayAlsoAcrossRestarts) {
  SignInTeam team;
  ASSERT_EQ(lists_read(team), 1);
  team.slack.users().add({.id = "U3", .real_name = "Cyril"});
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.crash(peer);
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.start(peer);
  team.cluster.pass(11min);
  EXPECT_EQ(lists_read(team), 1);
  team.skip(24h);
  team.cluster.pass(1h);
  EXPECT_EQ(lists_read(team), 2);
  EXPECT_THAT(names_like(team, "cy"), ElementsAre("Cyril"));
}

TEST(ApiMemberList, ContinuesAfterAFailure) {
  api::ApiTeam team;
  add_members(team, 450);
  team.outage = true;
  team.sign_in({{"token", "operator.0123"}});
  team.run(20s);
  team.outage = false;
  team.loses_response = "users.list";
  team.cluster.pass(3min);
  EXPECT_EQ(lists_read(team), 4);
  EXPECT_THAT(names_like(team, "no10449"), SizeIs(1));
}

// Otherwise an operator's `people` would admit them as full members.
TEST(ApiMemberList, StoresListedGuestsAndLeaversEvenBeyondItsLimit) {
  api::ApiTeam team;
  add_members(team, slack::directory::MemberList::kMembersMax);
  team.slack.users().add({.id = "U5", .deleted = true});
  team.slack.users().add({.id = "UZ1", .guest = true});
  team.slack.users().add({.id = "UZ2"});
  team.write("POST", "//apply", R"({"people": {"U5": {}, "UZ1": {}}})");
  team.cluster.pass(3min);
  const auto link_for = [&](const char* user) {
    return team.call("POST", "/sign-ins", {{"user", user}});
  };
  EXPECT_EQ(link_for("UM14990").status, 201);
  EXPECT_EQ(link_for("UZ2").status, 404);
  EXPECT_EQ(link_for("UZ1").body["user"]["guest"], true);
  EXPECT_EQ(link_for("U5").status, 422);
}

TEST(ApiMemberList, StoresOnlyAHashOfEachAddress) {
  api::ApiTeam team;
  team.slack.users().add({.id = "U5", .email = "Eve@example.com"});
  team.cluster.pass(11min);
  EXPECT_EQ(team.write("POST", "/sign-ins", {{"user", "eve@Example.com"}})["user"]["id"], "U5");
  EXPECT_EQ(team.stores_with("ve@example.com"), 0);
}

}  // namespace
}  // namespace tests::sign_in
