// Whom a declaration wakes, and what an urgent incident says if that is nobody.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

constexpr const char* kSeverityPagesManagers = R"({"settings": {"severities": [
    {"name": "1", "label": "SEV1", "page": "managers"}, {"name": "2", "label": "SEV2"},
    {"name": "3", "label": "SEV3"}]},
    "people": {"U1": {"name": "Ann"}, "U3": {"name": "Cy"}}})";
constexpr const char* kUnpaged = "Nobody has been paged";

std::string open_declaration(Shop& team, const std::string& user) {
  team.ir("declare", user);
  team.run(1s);
  return team.slack.views().top(user).dump();
}

TEST(Declaring, TheFormNamesWhomItWakesAndWakesThem) {
  Shop team(kSeverityPagesManagers);
  EXPECT_THAT(open_declaration(team, "U2"),
              AllOf(HasSubstr("shop (wakes Ann)"), HasSubstr("SEV1 (wakes Cy)")));
  EXPECT_EQ(team.submit("U2", {{"title", "Down"}, {"severity", "1"}, {"service", "shop"}}), "");
  team.wait(5s);
  EXPECT_THAT(team.news(), UnorderedElementsAre("ntfy ann", "ntfy cy"));
  EXPECT_THAT(team.boards().back(), Not(HasSubstr(kUnpaged)));
}

TEST(Declaring, WakingCanBeTurnedOffAndTheBoardThenOffersIt) {
  Shop team(kSeverityPagesManagers);
  open_declaration(team, "U2");
  team.submit("U2", {{"title", "Down"}, {"severity", "1"}, {"service", "shop"}, {"wake", "no"}});
  team.wait(5s);
  EXPECT_THAT(team.news(), IsEmpty());
  EXPECT_THAT(team.boards().back(), HasSubstr(kUnpaged));
  EXPECT_EQ(team.read("/incidents/T1/C1")["paged_nobody"], true);

  team.act(team.slack.client().press_in_channel(team.now(), "U2", "Page shop"));
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.boards().back(), Not(HasSubstr(kUnpaged)));
}

TEST(Declaring, TheFormAsksAgainIfAPlaybookWakesSomeoneElse) {
  Shop team(R"({"fields": [{"name": "type", "choices": ["security"]}],
      "playbooks": {"breach": {"match": {"type": "security"}, "page": "managers"}}})");
  open_declaration(team, "U2");
  team.submit("U2", {{"title", "Leak"}, {"label.type", "security"}, {"place", "private"}});
  EXPECT_THAT(team.slack.views().top("U2").dump(),
              HasSubstr("This also wakes <@U3>, for the playbook breach"));
  EXPECT_THAT(team.incidents(), IsEmpty());
  team.submit("U2", {});
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
}

TEST(Declaring, TheFormAsksAgainForEachFurtherPersonAndNamesWhoIsLetIn) {
  Shop team(R"({"fields": [{"name": "type", "choices": ["security", "outage"]}], "playbooks": {
      "breach": {"match": {"type": "security"}, "page": "managers"},
      "outage": {"match": {"type": "outage"}, "page": "checkout", "invite": "U3"}}})");
  open_declaration(team, "U2");
  team.submit("U2", {{"title", "Leak"}, {"label.type", "security"}, {"place", "private"}});
  team.submit("U2", {{"label.type", "outage"}});
  EXPECT_THAT(team.slack.views().top("U2").dump(),
              AllOf(HasSubstr("also wakes <@U1>"), HasSubstr("invites <@U3> to the private")));
  EXPECT_THAT(team.read("/incidents")["incidents"], IsEmpty());
}

TEST(Declaring, TheFormOffersMoreServicesThanOneMenuHolds) {
  Shop team;
  json file;
  for (int i = 0; i < 150; ++i) file["services"]["s" + std::to_string(i)]["policy"] = "managers";
  team.apply(file);
  open_declaration(team, "U2");
  EXPECT_EQ(team.submit("U2", {{"title", "Down"}, {"service", "s99"}}), "");
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
}

TEST(Declaring, TheFormOpensHoweverManyBytesTheNamesOfServicesTake) {
  Shop team;
  std::string name;
  for (int i = 0; i < 70; ++i) name += "決";
  json file{{"people", {{"U3", {{"name", name}}}}}};
  for (int i = 0; i < 900; ++i)
    file["services"]['s' + std::to_string(i)] = {{"policy", "managers"}, {"name", name}};
  team.apply(file);
  EXPECT_NE(open_declaration(team, "U2").find(R"("value":"s500")"), std::string::npos);
}

TEST(Declaring, AGuestLearnsNothingOfTheSchedulesAndPagesNoService) {
  Shop team(kSeverityPagesManagers);
  team.ir("add look", "U4");
  team.run(5s);
  team.ir("alerts", "U4");  // Muster asks Slack who that is.
  EXPECT_THAT(open_declaration(team, "U4"), Not(HasSubstr("wakes")));
  team.submit("U4", {{"title", "Down"}, {"service", "shop"}});
  team.wait(5s);
  EXPECT_THAT(team.news(), IsEmpty());
}

TEST(Declaring, ReleasedFormsPageOnlyWhomTheyDid) {
  Shop team(kSeverityPagesManagers);
  EXPECT_THAT(team.ir("declare Shop is down sev 2"), HasSubstr(kUnpaged));
  EXPECT_THAT(team.ir("service shop"), AllOf(HasSubstr(kUnpaged), HasSubstr("Page shop")));
  EXPECT_THAT(team.ir("declare --new Slow sev 2"), HasSubstr(kUnpaged));
  EXPECT_THAT(team.ir("declare Typo sev 3", "U1", 0, "C2"), Not(HasSubstr(kUnpaged)));
  team.declare({{"title", "Down"}, {"severity", "1"}, {"service", "shop"}});
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
}

TEST(Declaring, ThePreviewSaysWhatTheApiThenDoes) {
  Shop team(R"({"playbooks": {"same": {"match": {"service": "shop"}, "page": "checkout"}}})");
  json body{{"severity", "1"}, {"service", "shop"}};
  const json preview = team.write("POST", "/declaration-preview", body);
  ASSERT_EQ(preview["pages"].size(), 1U);
  EXPECT_EQ(preview["pages"][0]["reason"], "the service shop");
  EXPECT_EQ(preview["pages"][0]["people"][0]["id"], "U1");
  EXPECT_EQ(preview["playbooks"], json({"same"}));
  EXPECT_THAT(team.incidents(), IsEmpty());

  body.update({{"title", "Down"}, {"wake", true}});
  EXPECT_EQ(team.read(team.declare(body))["paged_nobody"], false);
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(Declaring, APageThatFindsNobodyOnCallDoesNotCount) {
  Shop team(R"({"schedules": {"later": {"layers": [{"start": "2090-01-01T09:00",
      "period": "1 day", "participants": ["U1"]}]}}, "services": {"shop": {"policy": "later"}}})");
  EXPECT_THAT(open_declaration(team, "U2"), HasSubstr("shop (nobody is on call)"));
  team.submit("U2", {{"title", "Down"}, {"severity", "1"}, {"service", "shop"}});
  team.wait(5s);
  EXPECT_THAT(team.boards().back(), HasSubstr(kUnpaged));
}

}  // namespace
}  // namespace tests::paging
