// Updates and reminders for people without Slack.
#include "slack/domain/people/local_time.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

// Dee and Eve have no Slack account.
class TeamWithoutSlack : public Shop {
 public:
  explicit TeamWithoutSlack(bool has_slack = false)
      : Shop(R"({"people": {"dee": {"contacts": [{"ntfy": "dee"}]},
                            "eve": {"contacts": [{"ntfy": "eve"}]}},
                 "playbooks": {"p": {"match": {"service": "shop"}, "invite": ["eve"]}}})",
             [=](slack::AppSettings& settings) { settings.has_slack = has_slack; }) {}

  // Returns "<topic>: <title>" for each personal notice since the last call.
  std::vector<std::string> told() {
    wait(15s);
    std::vector<std::string> all;
    for (const Request& one : std::exchange(notices, {}))
      all.push_back(one.to + ": " + one.fields.value("title", ""));
    return all;
  }
  api::Via session_of(const std::string& person) {
    const std::string url = write("POST", "/sign-ins", {{"user", person}})["url"];
    return {sign_in({{"link", url.substr(url.rfind('/') + 1)}})};
  }
  // Returns the path of an incident that Dee leads, and that the status page shows.
  std::string declare_and_publish() {
    write("POST", "//apply?wait=all",
          {{"status_page",
            {{"title", "Status"}, {"url", "https://status.test"}, {"remind_after", "2m"}}}});
    std::string path = declare({{"title", "Down"}, {"lead", "dee"}});
    wait(5s);
    write("POST", "/status/incidents",
          {{"title", "Errors"},
           {"status", "investigating"},
           {"body", "We are looking."},
           {"source", path.substr(std::string_view("/incidents/").size())}});
    static_cast<void>(told());
    return path;
  }
  std::vector<std::string> told_after(crdt::WallClock::duration time) {
    stop_until(now() + time);
    return told();
  }
};

TEST(IncidentNotices, ParticipantsGetUpdatesAndTheResolutionOnce) {
  for (const bool has_slack : {false, true}) {
    TeamWithoutSlack team(has_slack);
    const std::string path =
        team.declare({{"title", "Down"}, {"lead", "dee"}, {"service", "shop"}});
    EXPECT_THAT(team.told(), UnorderedElementsAre("dee: You have a role in “Down”",
                                                  "eve: You are invited to “Down”"));
    team.write("POST", path + "/updates", {{"text", "rolling back"}});
    team.wait(5s);
    EXPECT_THAT(team.notices.at(0).call.body, HasSubstr("rolling back"));
    EXPECT_THAT(team.told(), UnorderedElementsAre("dee: Update: “Down”", "eve: Update: “Down”"));
    team.write("PATCH", "/people/eve/notices", {{"update", false}});
    team.write("PATCH", path, {{"phase", "resolved"}});
    EXPECT_THAT(team.told(), ElementsAre("dee: Resolved: “Down”"));
    EXPECT_THAT(team.told_after(1min), IsEmpty());
  }
}

TEST(IncidentNotices, EachReminderArrivesOnceAlsoAfterARestart) {
  TeamWithoutSlack team;
  const std::string path = team.declare({{"title", "Down"}, {"service", "shop"}});
  team.write("POST", path + "/tasks", {{"text", "Look"}, {"assignees", {"dee"}}});
  static_cast<void>(team.told());
  EXPECT_THAT(team.told_after(10min),
              UnorderedElementsAre("dee: “Down” has no lead", "eve: “Down” has no lead"));
  EXPECT_THAT(team.told_after(10min), IsEmpty());
  team.write("PATCH", path, {{"lead", "eve"}});
  static_cast<void>(team.told());
  EXPECT_THAT(team.told_after(10min), ElementsAre("eve: An update on “Down” is due"));
  EXPECT_THAT(team.told_after(30min), ElementsAre("dee: Your task in “Down” is waiting"));
  EXPECT_THAT(team.told_after(30min), IsEmpty());
}

TEST(IncidentNotices, TheLeadIsRemindedOfThePostmortemAndOwnersOfTheirFollowUps) {
  const app::OnePeer one_peer;
  TeamWithoutSlack team;
  const std::string path = team.declare({{"title", "Down"}, {"lead", "eve"}});
  team.write("POST", path + "/tasks", {{"text", "Add an alarm"}, {"assignees", {"dee"}}});
  team.write("PATCH", path, {{"phase", "resolved"}});
  static_cast<void>(team.told());
  std::vector<std::string> all;
  // Until the Tuesday of the second week after this one.
  const crdt::WallTime end = slack::users::start_of_week(team.now()) + std::chrono::days(15);
  while (team.now() <= end) std::ranges::move(team.told_after(12h), std::back_inserter(all));
  EXPECT_THAT(all, UnorderedElementsAre("eve: The postmortem of “Down” is due",
                                        "dee: You have 1 open follow-up from earlier weeks",
                                        "dee: You have 1 open follow-up from earlier weeks"));
}

TEST(IncidentNotices, WhoeverHasAChangeReplacedIsToldOnce) {
  for (const bool has_slack : {false, true}) {
    TeamWithoutSlack team(has_slack);
    const std::string path = team.declare({{"title", "Down"}});
    team.wait(5s);
    team.write("PATCH", path, {{"severity", "1"}}, team.session_of("dee"));
    team.write("PATCH", path, {{"severity", "3"}}, team.session_of("eve"));
    team.wait(5s);
    EXPECT_THAT(team.notices.at(0).call.body, HasSubstr("The severity: you set SEV1; "));
    EXPECT_THAT(team.notices.at(0).call.body, HasSubstr(" set SEV3 right after."));
    EXPECT_THAT(team.told(), ElementsAre("dee: Your change to “Down” was replaced"));
    EXPECT_THAT(team.told_after(1min), IsEmpty());
  }
}

TEST(IncidentNotices, AReplacementNamesNothingOfAnIncidentThatThePersonCanNoLongerSee) {
  TeamWithoutSlack team;
  const api::Via eve = team.session_of("eve");
  const std::string path =
      team.declare({{"title", "Leak"}, {"lead", "dee"}, {"private", true}}, eve);
  team.write("PATCH", path, {{"title", "Leak of keys"}}, team.session_of("dee"));
  static_cast<void>(team.told());
  team.write("PATCH", path, {{"title", "It was Dee"}, {"lead", "eve"}}, eve);
  team.wait(5s);
  EXPECT_THAT(team.notices.at(0).call.body, Not(HasSubstr("Dee")));
  EXPECT_THAT(team.told(), ElementsAre("dee: One of your changes was replaced"));
}

TEST(IncidentNotices, TheLeadIsRemindedOfAStalePageAndOfOneThatIsStillOpen) {
  for (const bool has_slack : {false, true}) {
    TeamWithoutSlack team(has_slack);
    const std::string path = team.declare_and_publish();
    const auto reminder = ElementsAre("dee: The status page needs an update on “Down”");
    team.wait(2min);
    EXPECT_THAT(team.notices.at(0).call.body, HasSubstr("no update for 2 min"));
    EXPECT_THAT(team.told(), reminder);
    EXPECT_THAT(team.told_after(10min), IsEmpty());
    team.write("PATCH", path, {{"phase", "resolved"}});
    static_cast<void>(team.told());
    team.wait(2min);
    EXPECT_THAT(team.notices.at(0).call.body, HasSubstr("still shows it as open"));
    EXPECT_THAT(team.told(), reminder);
  }
}

// They have no receipts then, as after an upgrade from a release that sent them only in Slack.
TEST(IncidentNotices, APeerThatStartsReportsNoOldReplacementAndNoOldStalePage) {
  for (const bool is_old : {false, true}) {
    TeamWithoutSlack team;
    const std::string path = team.declare_and_publish();
    team.write("PATCH", path, {{"severity", "1"}}, team.session_of("dee"));
    team.write("PATCH", path, {{"severity", "3"}}, team.session_of("eve"));
    for (std::size_t peer = 0; peer < team.cluster.size(); ++peer) team.cluster.crash(peer);
    EXPECT_EQ(team.told_after(is_old ? 120min : 5min).size(), is_old ? 0U : 2U);
  }
}

TEST(IncidentNotices, WithoutSlackARolesTaskHasOneOwnerAfterAPartition) {
  TeamWithoutSlack team;
  team.write("POST", "//apply?wait=all", json::parse(R"({"playbooks": {"p": {
      "match": {"service": "shop"}, "tasks": [{"text": "Decide", "role": "lead"}]}}})"));
  const std::string path = team.declare({{"title", "Down"}, {"service", "shop"}});
  team.split_off(2);
  team.write("PATCH", path, {{"lead", "dee"}});
  team.wait(2s);
  team.write("PATCH", path, {{"lead", "eve"}}, {.peer = 2});
  team.cluster.heal();
  team.wait(35s);  // Also answers the requests to the provider.
  ASSERT_TRUE(team.cluster.settle());
  const json assignees = team.read(path)["tasks"][0]["assignees"];
  ASSERT_EQ(assignees.size(), 1U);
  EXPECT_EQ(assignees[0]["id"], "P-eve");
}

TEST(IncidentNotices, WhoeverDeclaresAPrivateIncidentWithoutSlackCanSeeIt) {
  TeamWithoutSlack team;
  const api::Via dee = team.session_of("dee");
  const std::string path = team.declare({{"title", "Leak"}, {"private", true}}, dee);
  EXPECT_EQ(team.call("GET", path, {}, dee).status, 200);
  EXPECT_EQ(team.call("GET", path, {}, team.session_of("eve")).status, 404);
}

TEST(IncidentNotices, WhoeverHasLostAccessToAPrivateIncidentGetsNoUpdate) {
  TeamWithoutSlack team;
  const std::string path = team.declare({{"title", "Leak"}, {"lead", "dee"}, {"private", true}});
  team.write("POST", path + "/pages", {{"to", "eve"}});
  team.wait(5s);
  team.write("PATCH", path, {{"phase", "resolved"}});
  static_cast<void>(team.told());
  team.write("POST", path + "/updates", {{"text", "it was Mallory"}});
  EXPECT_THAT(team.told(), ElementsAre("dee: Update: “Leak”"));
}

}  // namespace
}  // namespace tests::paging
