// The incident API: writes, retries, conflicts, lists, long polls and Slack catching up.
#include "slack/base/text/calendar.h"
#include "tests/node/replica/api/client.h"

namespace tests::api {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

TEST(ApiIncidents, TheListSaysWhichPostmortemsAreDue) {
  ApiTeam team;
  const std::string path = team.declare({{"title", "Checkout is down"}});
  const auto due = [&team] {
    team.run();
    return team.read("/incidents?postmortems=true").at("incidents").at(0).at("postmortem_due");
  };
  EXPECT_EQ(due(), nullptr);
  team.write("PATCH", path, {{"phase", "resolved"}});
  EXPECT_TRUE(due().is_string());
  team.write("PATCH", path + "/postmortem", {{"state", "in_review"}});
  EXPECT_EQ(due(), nullptr);
}

TEST(ApiIncidents, RunsAnIncidentFromDeclarationToPostmortem) {
  ApiTeam team;
  const std::string path =
      team.declare({{"title", "Checkout is down"}, {"severity", "SEV2"}, {"lead", "U1"}});
  json task = team.write("POST", path + "/tasks",
                         {{"text", "roll back\r\nthe api"}, {"assignees", {"U2", "me"}}},
                         {kOperator, 1})["task"];
  EXPECT_EQ(task["text"], "roll back\nthe api");
  EXPECT_EQ(task["assignees"].size(), 2);
  team.write("POST", path + "/tasks", {{"text", "tell support"}, {"status", "RED"}});
  task = team.write("PATCH", path + "/tasks/1", {{"status", "done"}, {"unassign", {"me"}}})["task"];
  EXPECT_EQ(task["finished"], true);
  EXPECT_EQ(team.write("DELETE", path + "/tasks/2", {})["task"]["removed"], true);
  EXPECT_EQ(team.call("PATCH", path + "/tasks/2", {{"status", "done"}}).status, 422);
  team.write("PATCH", path + "/tasks/2", {{"removed", false}, {"text", "tell sales"}});
  team.write("POST", path + "/updates", {{"text", "rolled back"}, {"phase", "monitoring"}});
  team.write("POST", path + "/timeline", {{"text", "graphs look fine"}, {"task", "1"}});
  team.write("PATCH", path,
             {{"roles", {{"Comms", "U3"}}}, {"lead", nullptr}, {"phase", "resolved"}});
  team.run();

  json incident = team.read(path, {kOperator, 2});
  EXPECT_EQ(incident["state"], "resolved");
  EXPECT_EQ(incident["severity"]["name"], "2");
  EXPECT_EQ(incident["lead"], nullptr);
  EXPECT_EQ(incident["roles"],
            json::parse(R"([{"name":"comms","person":{"id":"U3","name":"Cy"}}])"));
  EXPECT_EQ(incident["latest_update"]["text"], "rolled back");
  EXPECT_EQ(incident["open_tasks"], 1);
  EXPECT_EQ(team.read(path + "/tasks")["tasks"], incident["tasks"]);
  EXPECT_THAT(team.read(path + "/timeline").dump(), HasSubstr("graphs look fine"));
  EXPECT_THAT(team.call("GET", path + "/postmortem").reply.body, HasSubstr("tell sales"));
  EXPECT_EQ(team.read(path + "/postmortem?format=json")["incident"]["title"], "Checkout is down");
  for (const char* id : {"U2", "u2"}) {
    EXPECT_EQ(team.read("/people?q=" + std::string(id))["people"],
              json::parse(R"([{"id":"U2","name":"Bob"}])"));
  }
  EXPECT_EQ(team.read("/people?q=BO")["people"], json::parse(R"([{"id":"U2","name":"Bob"}])"));
  EXPECT_EQ(team.read("/settings")["severities"].size(), 4);
}

TEST(ApiIncidents, SlackCatchesUpWithAnIncidentFromAnOutage) {
  ApiTeam team;
  const std::string ann = team.sign_in_from_slack("U1");
  team.outage = true;
  const std::string path = team.declare({{"title", "Disk full"}});
  team.write("POST", path + "/tasks", {{"text", "free space"}, {"assignees", {"me"}}}, {ann, 1});
  team.run(120s);
  EXPECT_EQ(team.read(path, {ann, 2})["channel"], nullptr);

  team.outage = false;
  team.run(120s);
  json incident = team.read(path, {ann, 2});
  ASSERT_TRUE(incident["channel"].is_object());
  const std::string channel = incident["channel"]["id"];
  EXPECT_THAT(incident["channel"]["name"].get<std::string>(), HasSubstr("-disk-full-"));
  EXPECT_TRUE(team.slack.directory().at(channel).contains("U1"));
  EXPECT_THAT(team.boards(channel), ElementsAre(HasSubstr("free space")));
  team.ir("done 1", "U1", 1, channel);
  EXPECT_EQ(team.read("/incidents/T1/" + channel)["id"], incident["id"]);
  EXPECT_EQ(team.read(path)["open_tasks"], 0);
  EXPECT_THAT(team.titles(), ElementsAre("Disk full"));
  EXPECT_THAT(team.ir("stats"), HasSubstr("1 incident"));
}

TEST(ApiIncidents, AChannelIsCreatedOnlyInTheNamedWorkspace) {
  ApiTeam team;
  const std::string right = team.declare({{"title", "Right"}, {"workspace", "T1"}});
  const std::string wrong = team.declare({{"title", "Wrong"}, {"workspace", "TNOPE1234"}});
  team.run(20s);
  EXPECT_TRUE(team.read(right)["channel"].is_object());
  EXPECT_EQ(team.read(wrong)["channel_error"], "unknown_workspace");
  EXPECT_EQ(team.slack.calls("conversations.create"), 1);
  EXPECT_THAT(team.call("GET", wrong + "/postmortem").reply.body, Not(HasSubstr("slack.com")));
}

TEST(ApiIncidents, EditsOfTwoAlertIncidentsConflictWhenTheyMerge) {
  ApiTeam team;
  team.split_off(2);
  std::string path;
  for (const std::size_t peer : {0, 2}) {
    const json alert = {{"fingerprint", std::to_string(peer)},
                        {"status", "firing"},
                        {"labels", {{"alertname", "A"}}},
                        {"startsAt", slack::timestamp_text(team.now())}};
    const Via via{kOperator, peer};
    path = "/incidents/" + team.write("POST", "/alerts/alertmanager",
                                      {{"groupKey", "g"}, {"alerts", {alert}}}, via)["incident"]
                               .get<std::string>();
    team.write("PATCH", path, {{"lead", peer == 0 ? "U1" : "U2"}, {"severity", "2"}}, via);
    if (peer == 0) team.write("PATCH", path, {{"title", "Named by one side"}}, via);
    team.run();
  }
  team.cluster.heal();
  team.run(60s);
  json incident = team.read(path);
  EXPECT_THAT(team.titles(), ElementsAre("Named by one side"));
  ASSERT_EQ(incident["conflicts"].size(), 1) << incident["conflicts"];
  EXPECT_EQ(incident["conflicts"][0]["label"], "The lead");
  EXPECT_EQ(incident["conflicts"][0]["values"].size(), 2);
  team.write("PATCH", path, {{"lead", "U1"}});
  team.run(60s);
  EXPECT_THAT(team.read(path, {kOperator, 2})["conflicts"], IsEmpty());
}

TEST(ApiIncidents, TheLeadOfANewChannelIsInvitedOnce) {
  for (const bool is_private : {false, true}) {
    for (const bool declared_by_lead : {false, true}) {
      ApiTeam team;
      const Via via{declared_by_lead ? team.sign_in_from_slack("U2") : kOperator};
      team.declare({{"title", "Checkout is down"}, {"lead", "U2"}, {"private", is_private}}, via);
      team.run(10s);
      EXPECT_TRUE(team.slack.directory().at("CNEW1").members.contains("U2"));
      EXPECT_EQ(team.slack.calls("conversations.invite"), 1U) << is_private << declared_by_lead;
    }
  }
}

TEST(ApiIncidents, ARetryChangesNothingOnAnyPeerOrSideOfAPartition) {
  ApiTeam team;
  const json declaration = {{"title", "Once"}};
  const std::string path = team.declare(declaration, {kOperator, 0, "declare"});
  const Answer again = team.call("POST", "/incidents", declaration, {kOperator, 1, "declare"});
  EXPECT_EQ(again.status, 201);
  EXPECT_EQ(app::header_of(again.reply, "Idempotent-Replayed"), "true");
  EXPECT_EQ(team.call("POST", "/incidents", {{"title", "Other"}}, {kOperator, 1, "declare"}).status,
            422);

  team.split_off(2);
  for (const std::size_t peer : {0, 2}) {
    team.write("POST", path + "/tasks", {{"text", "one task"}}, {kOperator, peer, "task"});
    team.write("POST", path + "/timeline", {{"text", "one note"}}, {kOperator, peer, "note"});
  }
  team.cluster.heal();
  team.run(20s);
  team.write("PATCH", path, {{"severity", "1"}}, {kOperator, 0, "severity"});
  // Enough later requests to expire the marker.
  for (const std::size_t peer : {0, 1, 2}) team.cluster.set_ahead(peer, 2h);
  for (int i = 0; i < 4; ++i) team.write("PATCH", path, {{"severity", i % 2 == 0 ? "3" : "4"}});
  team.write("PATCH", path, {{"severity", "1"}}, {kOperator, 2, "severity"});

  json incident = team.read(path);
  EXPECT_EQ(incident["severity"]["name"], "4");
  EXPECT_EQ(incident["tasks"].size(), 1);
  const auto is_note = [](const json& entry) { return entry["type"] == "note.added"; };
  EXPECT_EQ(std::ranges::count_if(
                team.read(path + "/timeline")["timeline"].get<std::vector<json>>(), is_note),
            1);
  EXPECT_THAT(team.titles(), ElementsAre("Once"));
}

TEST(ApiIncidents, ShowsAndSettlesAConflictAndRefusesAStaleEdit) {
  ApiTeam team;
  team.ir("declare Split brain");
  team.ir("add restart it");
  const std::string path = "/incidents/T1/C1";
  const json seen = team.read(path)["tasks"][0]["versions"];
  team.split_off(2);
  EXPECT_EQ(team.read("/session", {kOperator, 2})["peer"]["reachable"], 1);
  team.ir("1 !red", "U2");
  team.write("PATCH", path + "/tasks/1", {{"status", "green"}}, {kOperator, 2});
  team.cluster.heal();
  team.run(20s);

  EXPECT_EQ(team.call("PATCH", path + "/tasks/1",
                      {{"text", "new"}, {"status", "done"}, {"versions", seen}})
                .status,
            409);
  json incident = team.read(path);
  EXPECT_EQ(incident["tasks"][0]["text"], "restart it");
  ASSERT_EQ(incident["conflicts"].size(), 1);
  json conflict = incident["conflicts"][0];
  EXPECT_EQ(conflict["label"], "#1 status");
  const json choice = {{"field", conflict["field"]},
                       {"choice", conflict["values"][1]["choice"]},
                       {"version", conflict["version"]}};
  json result = team.write("POST", path + "/conflicts", choice, {kOperator, 1});
  EXPECT_EQ(result["task"]["status"], conflict["values"][1]["text"]);
  EXPECT_THAT(result["incident"]["conflicts"], IsEmpty());
  EXPECT_EQ(team.call("POST", path + "/conflicts", choice).status, 409);
}

TEST(ApiIncidents, AWriteReplacesOneFromAPeerWhoseClockIsAhead) {
  ApiTeam team;
  team.cluster.set_ahead(1, 30s);
  const std::string path = team.declare({{"title", "Early"}}, {kOperator, 1});
  EXPECT_EQ(team.write("PATCH", path, {{"title", "Late"}})["incident"]["title"], "Late");
}

TEST(ApiIncidents, StepsBackThroughTime) {
  ApiTeam team;
  const std::string path = team.declare({{"title", "Before"}, {"severity", "3"}});
  team.write("POST", path + "/tasks", {{"text", "first"}});
  team.run(10s);
  const std::string then = slack::timestamp_text(team.now());
  team.run(10s);
  team.write("PATCH", path, {{"title", "After"}, {"phase", "resolved"}});
  team.write("POST", path + "/tasks", {{"text", "second"}});
  json past = team.read(path + "?at=" + then);
  EXPECT_EQ(past["title"], "Before");
  EXPECT_EQ(past["state"], "open");
  EXPECT_EQ(past["tasks"].size(), 1);
  EXPECT_EQ(team.read(path)["tasks"].size(), 2);
}

TEST(ApiIncidents, RunsTypedCommands) {
  ApiTeam team;
  const std::string path = team.declare({{"title", "Typed"}}) + "/commands";
  EXPECT_EQ(team.write("POST", path, {{"text", "add a < b & c"}})["changed"], true);
  EXPECT_THAT(team.write("POST", path, {{"text", "list"}})["reply"].get<std::string>(),
              HasSubstr("a < b & c"));
  EXPECT_THAT(team.write("POST", path, {{"text", "status"}})["reply"].get<std::string>(),
              Not(HasSubstr("!date")));
  team.write("POST", path, {{"text", "undo"}});
  EXPECT_THAT(team.write("POST", path, {{"text", "list"}}).dump(), Not(HasSubstr("a < b")));
  for (const char* text : {"done 9", "1 !nonsense", "web", "export", "declare --new Other"}) {
    EXPECT_EQ(team.call("POST", path, {{"text", text}}).status, 422) << text;
  }
}

TEST(ApiIncidents, TextStaysTextAndKeepsItsMentionsWhenEdited) {
  ApiTeam team;
  const std::string hostile = "<!channel> <@U2> <img src=x onerror=alert(1)> &amp; *b*";
  team.ir("declare Markup");
  team.ir("add ask <@U2|bob> about it");
  team.ir("add unused", "U2");
  team.run();
  const std::string path = "/incidents/T1/C1";
  EXPECT_EQ(team.read(path)["tasks"][0]["text"], "ask @Bob about it");
  team.write("PATCH", path + "/tasks/1", {{"text", "ask @Bob again"}});
  EXPECT_EQ(team.write("POST", path + "/tasks", {{"text", hostile}})["task"]["text"], hostile);
  team.run();
  EXPECT_THAT(team.boards(), ElementsAre(AllOf(HasSubstr("ask <@U2"), Not(HasSubstr("<!channel>")),
                                               Not(HasSubstr("<img")))));
}

TEST(ApiIncidents, BadInputNamesItsCauseAndChangesNothing) {
  ApiTeam team;
  const std::string path = team.declare("\xEF\xBB\xBF{\"title\": \" Padded \"}\r\n");
  team.run();
  const json before = team.read(path);
  EXPECT_EQ(before["title"], "Padded");
  const std::tuple<const char*, std::string, json, const char*> cases[] = {
      {"POST", "/incidents", json::object(), "$.title: is required"},
      {"POST", "/incidents", "{", "not valid JSON"},
      {"POST", "/incidents", "[]", "object"},
      {"POST", "/incidents", {{"title", std::string(151, 'x')}}, "1 to 150 characters"},
      {"POST", "/incidents", {{"title", "x"}, {"private", "yes"}}, "$.private"},
      {"PATCH", path, {{"title", "x"}, {"severity", "9"}}, "expected one of 1, 2, 3, 4"},
      {"PATCH", path, {{"titel", "x"}}, "$.titel: unknown key"},
      {"PATCH", path, {{"lead", "<!here>"}}, "$.lead"},
      {"PATCH", path, {{"roles", {{"a/b", "me"}}}}, "$.roles"},
      {"PATCH", path, {{"title", "x"}, {"versions", {{"title", "?"}}}}, "$.versions.title"},
      {"POST", path + "/tasks", {{"text", "\x01"}}, "no visible characters"},
      {"POST", path + "/tasks", {{"text", "x"}, {"assignees", {nullptr}}}, "$.assignees[0]"},
      {"POST", path + "/conflicts", {{"field", "c/address"}, {"choice", "x"}}, "$.field"},
      {"GET", "/incidents?limit=0", {}, "parameter limit"},
      {"GET", "/incidents?status=open", {}, "unknown parameter"},
      {"GET", "/incidents?after=zz", {}, "parameter after"},
      {"GET", path + "?at=noon", {}, "parameter at"}};
  for (const auto& [method, target, body, cause] : cases) {
    Answer answer = team.call(method, target, body);
    EXPECT_EQ(answer.status, 400) << target << body;
    EXPECT_THAT(answer.body.value("error", ""), HasSubstr(cause));
  }
  EXPECT_EQ(team.call("GET", "/incidents/T1/C404").status, 404);
  EXPECT_EQ(team.call("POST", "/incidents/T1/C404/tasks", {{"text", "x"}}).status, 404);
  EXPECT_EQ(team.call("DELETE", path + "/tasks/7").status, 404);
  EXPECT_EQ(
      team.call("PATCH", path, {{"title", "x"}}, {kOperator, 0, std::string(256, 'k')}).status,
      400);
  EXPECT_EQ(team.read(path), before);
  EXPECT_THAT(team.titles(), ElementsAre("Padded"));
}

TEST(ApiList, FiltersSearchesAndPagesAlikeOnEveryPeer) {
  ApiTeam team;
  team.ir("add only a task", "U1", 0, "C9");
  team.run(2s);
  team.declare({{"title", "Große Störung"}, {"severity", "1"}, {"lead", "U2"}});
  team.run(2s);
  const std::string middle = slack::timestamp_text(team.now());
  team.write("POST", team.declare({{"title", "Old outage"}}) + "/updates",
             {{"text", "DNS again"}, {"phase", "resolved"}});
  team.run(2s);
  team.declare({{"title", "New outage"}});
  team.run(10s);
  EXPECT_THAT(team.titles(),
              ElementsAre("New outage", "Große Störung", "Old outage", "only a task"));
  EXPECT_THAT(team.titles("?state=open&q="), ElementsAre("New outage", "Große Störung"));
  EXPECT_THAT(team.titles("?state=Resolved"), ElementsAre("Old outage"));
  EXPECT_THAT(team.titles("?state=undeclared&participant=U1"), ElementsAre("only a task"));
  EXPECT_THAT(team.titles("?q=GROSSE"), ElementsAre("Große Störung"));
  EXPECT_THAT(team.titles("?q=dns++outage"), ElementsAre("Old outage"));
  EXPECT_THAT(team.titles("?severity=sev1&lead=U2&phase=investigating"),
              ElementsAre("Große Störung"));
  EXPECT_THAT(team.titles("?since=" + middle), ElementsAre("New outage", "Old outage"));
  EXPECT_THAT(team.titles("?until=" + middle), ElementsAre("Große Störung", "only a task"));

  json first = team.read("/incidents?limit=3");
  EXPECT_THAT(team.titles("?after=" + first["next"].get<std::string>(), {kOperator, 1}),
              ElementsAre("only a task"));
  EXPECT_EQ(team.read("/incidents?limit=4")["next"], nullptr);
  team.cluster.crash(2);
  team.cluster.start(2);
  team.run();
  EXPECT_EQ(team.read("/incidents?limit=3", {kOperator, 2}), first);
}

TEST(ApiList, FollowsForgetAndChangedStatuses) {
  ApiTeam team;
  team.ir("declare Secret title");
  team.ir("add watch it !green");
  team.run();
  EXPECT_EQ(team.read("/incidents")["incidents"][0]["open_tasks"], 1);
  json statuses;
  for (const char* name : {"open", "green", "done", "canceled"}) {
    statuses.push_back({{"name", name}, {"emoji", "x"}, {"finished", !statuses.empty()}});
  }
  team.configure("settings", json{{"statuses", statuses}}.dump());
  EXPECT_EQ(team.read("/incidents")["incidents"][0]["open_tasks"], 0);
  team.write("POST", "//forget", {{"channel", "T1/C1"}});
  EXPECT_THAT(team.titles(), IsEmpty());
  EXPECT_EQ(team.call("GET", "/incidents/T1/C1").status, 404);
}

TEST(ApiChanges, AWaitEndsWithAChangeOnAnotherPeerOrAfterItsTime) {
  ApiTeam team;
  team.ir("declare Watched");
  team.run(10s);
  const auto wait = [&](const std::string& query, const json& seen) {
    return team.cluster.submit(
        2, team.request("GET", "/changes?version=" + seen["version"].get<std::string>() + query, {},
                        {}));
  };
  const json incident = team.read("/incidents/T1/C1");
  const node::ExchangeId idle = wait("&incident=T1/C1", incident);
  team.run(24s);
  EXPECT_EQ(team.cluster.reply(2, idle), nullptr);
  team.run(2s);
  ASSERT_NE(team.cluster.reply(2, idle), nullptr);
  EXPECT_EQ(json::parse(team.cluster.reply(2, idle)->body)["version"], incident["version"]);

  const node::ExchangeId one = wait("&incident=T1/C1", incident);
  const node::ExchangeId list = wait("", team.read("/incidents"));
  team.run(1s);
  EXPECT_EQ(team.cluster.reply(2, list), nullptr);
  team.ir("add a task");
  ASSERT_NE(team.cluster.reply(2, one), nullptr);
  ASSERT_NE(team.cluster.reply(2, list), nullptr);
  EXPECT_EQ(json::parse(team.cluster.reply(2, list)->body)["version"],
            team.read("/incidents")["version"]);
  EXPECT_NE(team.read("/changes?incident=T1/C1")["version"], incident["version"]);
}

}  // namespace
}  // namespace tests::api
