// Due dates, the list of tasks, search and insights.
#include "tests/node/replica/paging/pager.h"

namespace tests::api {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

// A test begins on Monday, 21 September 2026, at about 14:13 UTC.

std::vector<std::string> listed_tasks(ApiTeam& team, const std::string& query,
                                      const Via& via = {}) {
  const json page = team.read("/tasks" + query, via);
  std::vector<std::string> texts;
  for (const json& task : page["tasks"]) texts.push_back(task["text"]);
  return texts;
}

// "<kind> <label>: <text>" for each match.
std::vector<std::string> search_matches(ApiTeam& team, const std::string& words) {
  const json page = team.read("/incidents?q=" + words, {kOperator, 1});
  std::vector<std::string> found;
  for (const json& incident : page["incidents"]) {
    for (const json& match : incident.at("matches")) {
      found.push_back(match.value("in", "") + ' ' + match.value("label", "") + ": " +
                      match.value("text", ""));
    }
  }
  return found;
}

TEST(ApiTasks, ADueDateIsSetClearedAndUndone) {
  ApiTeam team;
  team.ir("declare Outage\nresolve");
  const std::string path = "/incidents/T1/C1";
  const Via ann{team.sign_in_from_slack("U1")};
  const auto due = [&] { return team.read(path, {kOperator, 2})["tasks"][0]["due"]; };
  team.write("POST", path + "/tasks", {{"text", "fix it"}, {"due", "2026-10-01"}});
  EXPECT_EQ(due(), "2026-10-01");
  team.write("PATCH", path + "/tasks/1", {{"due", nullptr}}, ann);
  EXPECT_EQ(due(), nullptr);
  team.ir("undo");
  for (const json& bad : {json("2026-02-30"), json("01/10/2026"), json(20261001), json(true)}) {
    const Answer answer = team.call("PATCH", path + "/tasks/1", {{"due", bad}});
    EXPECT_EQ(answer.status, 400) << bad;
    EXPECT_THAT(answer.body.value("error", ""), HasSubstr("$.due"));
  }
  EXPECT_EQ(due(), "2026-10-01");
  EXPECT_THAT(
      team.call("GET", path + "/postmortem").reply.body,
      AllOf(HasSubstr("removed the due date"), HasSubstr("(unassigned, due Thu 1 Oct 2026)")));
  EXPECT_EQ(team.read(path + "/postmortem?format=json")["tasks"][0]["due"], "2026-10-01");
  team.ir("remove 1");
  EXPECT_EQ(team.call("PATCH", path + "/tasks/1", {{"due", "2026-10-02"}}).status, 422);
}

TEST(ApiTasks, ThoseOfADrillAreNoFollowUps) {
  ApiTeam team;
  for (const std::string title : {"real", "drill"}) {
    const std::string path = team.declare({{"title", title}});
    team.write("POST", path + "/tasks", {{"text", title}});
    if (title == "drill") team.write("PATCH", path, {{"mark", "drill"}});
    team.write("PATCH", path, {{"phase", "resolved"}});
  }
  EXPECT_EQ(team.read("/tasks?follow_up=true")["total"], 1);
  EXPECT_EQ(team.read("/insights")["follow_ups"]["open"], 1);
}

TEST(ApiInsights, CountsAnAlertAcrossMachinesButNotAcrossServices) {
  ApiTeam team;
  for (const char* body : {R"({"title": "Errors on checkout"})",
                           R"({"title": "Errors", "labels": {"service": "search"}})",
                           R"({"title": "Full", "labels": {"host": "a"}})",
                           R"({"title": "Full", "labels": {"host": "b"}})"}) {
    team.write("POST", "/alerts/generic", json::parse(body));
  }
  std::vector<std::string> names;
  const json insights = team.read("/insights");
  for (const json& alert : insights["alerts"]) names.push_back(alert["name"]);
  EXPECT_THAT(names, ElementsAre("Full", "Errors on checkout", "Errors on search"));
}

TEST(ApiTasks, ListsOpenTasksByDueDateAndFiltersThem) {
  ApiTeam team;
  team.ir(
      "declare Over\nadd undated <@U2>\nadd today <@U1>\nadd late <@U2>\nadd finished\n"
      "add removed\ndone 4\nremove 5\nresolve");
  team.write("PATCH", "/incidents/T1/C1/tasks/2", {{"due", "2026-09-21"}});
  team.write("PATCH", "/incidents/T1/C1/tasks/3", {{"due", "2026-09-20"}});
  team.run();
  team.ir("declare Ongoing\nadd current <@U2>", "U1", 0, "C2");
  team.run();
  EXPECT_THAT(listed_tasks(team, ""), ElementsAre("late", "today", "undated", "current"));
  EXPECT_THAT(listed_tasks(team, "?follow_up=true"), ElementsAre("late", "today", "undated"));
  EXPECT_THAT(listed_tasks(team, "?follow_up=false"), ElementsAre("current"));
  EXPECT_THAT(listed_tasks(team, "?overdue=true"), ElementsAre("late"));
  EXPECT_THAT(listed_tasks(team, "?assignee=me&overdue=false", {team.sign_in_from_slack("U2"), 1}),
              ElementsAre("undated", "current"));
  const json late = team.read("/tasks")["tasks"][0];
  EXPECT_EQ(late["assignees"], json::parse(R"([{"id": "U2", "name": "Bob"}])"));
  EXPECT_EQ(late["incident"]["title"], "Over");
  EXPECT_EQ(late["number"], "3");
  for (const char* bad : {"follow_up=yes", "assignee=bob", "limit=0", "after=zz", "owner=me"})
    EXPECT_EQ(team.call("GET", std::string("/tasks?") + bad).status, 400) << bad;

  team.ir("done 1 2 3");
  EXPECT_THAT(listed_tasks(team, ""), ElementsAre("current"));
  team.write("POST", "//forget", {{"channel", "T1/C2"}});
  EXPECT_THAT(listed_tasks(team, ""), IsEmpty());
}

TEST(ApiTasks, PagesContinueOnAnyPeerInTheOrderOfTheNumbers) {
  ApiTeam team;
  std::vector<std::string> added;
  std::string commands = "declare Busy";
  for (int i = 1; i <= 12; ++i)
    commands += "\nadd " + added.emplace_back("step-" + std::to_string(i));
  team.ir(commands);
  std::vector<std::string> listed;
  json page = {{"next", ""}};
  for (const std::size_t peer : {0, 1, 2}) {
    page = team.read("/tasks?limit=4&after=" + page["next"].get<std::string>(), {kOperator, peer});
    EXPECT_EQ(page["total"], 12);
    for (const json& task : page["tasks"]) listed.push_back(task["text"]);
  }
  EXPECT_EQ(page["next"], nullptr);
  EXPECT_EQ(listed, added);
}

TEST(ApiSearch, ShowsWhatMatched) {
  alerts::Desk team;
  team.deliver({team.alert("walrus-7")});
  team.ir("declare Checkout\nadd drain the Pelican pool <@U1> first\nnote the otter cache is cold");
  team.ir("cause: a heron &amp; a cable");
  team.ir("update: badger is back");
  team.run();
  EXPECT_THAT(search_matches(team, "PELIC"),
              ElementsAre("task 1: drain the Pelican pool @Ann first"));
  EXPECT_THAT(search_matches(team, "otter"), ElementsAre("note : the otter cache is cold"));
  EXPECT_THAT(search_matches(team, "heron+badger"),
              ElementsAre("postmortem cause: a heron & a cable", "update : badger is back"));
  EXPECT_THAT(search_matches(team, "walrus"),
              ElementsAre(AllOf(HasSubstr("alert :"), HasSubstr("walrus-7"))));
  EXPECT_THAT(search_matches(team, "%22otter+cache%22"), SizeIs(1));
  for (const char* words : {"heron+walrus", "amp", "giraffe"})
    EXPECT_THAT(search_matches(team, words), IsEmpty()) << words;

  team.ir("lessons: " + std::string(300, 'x') + " a b c d e f ibis " + std::string(300, 'y') +
          " z");
  EXPECT_THAT(search_matches(team, "ibis"),
              ElementsAre(AllOf(HasSubstr("lessons: … a b c d e f ibis"), testing::EndsWith("…"))));
}

TEST(ApiSearch, NoLongerFindsWhatWasChanged) {
  ApiTeam team;
  team.ir("declare Checkout");
  const std::pair<const char*, const char*> changes[] = {{"add feed the otter", "1: feed the cat"},
                                                         {"add wash the otter", "remove 2"},
                                                         {"note an otter", "edit note 1: a cat"},
                                                         {"note an otter again", "remove note 2"},
                                                         {"impact: one otter", "undo"},
                                                         {"update: the otter left", "undo"},
                                                         {"title: Otter", "title: Cat"}};
  for (const auto& [add, change] : changes) {
    team.ir(add);
    EXPECT_THAT(search_matches(team, "otter"), SizeIs(1)) << add;
    team.ir(change);
    EXPECT_THAT(search_matches(team, "otter"), IsEmpty()) << change;
  }
}

TEST(ApiSearch, NoLongerFindsOrStoresWhatWasPurged) {
  ApiTeam team;
  team.ir("declare Checkout\nadd feed the heron\nnote an otter");
  team.ir("cause: the heron");
  const auto cutoff = std::chrono::ceil<std::chrono::minutes>(team.now().time_since_epoch());
  team.stop_until(team.now() + 26h);  // The last 25 hours cannot be purged by time.
  // A purge by time takes the timeline, and leaves the tasks and the postmortem.
  for (const auto& [word, purge] : {std::pair{"otter", json{{"before", cutoff.count() * 60}}},
                                    {"heron", json{{"channel", "T1/C1"}}}}) {
    for (const std::size_t peer : {0, 1, 2})
      EXPECT_THAT(team.titles(std::string("?q=") + word, {kOperator, peer}), SizeIs(1)) << word;
    team.write("POST", "//forget", purge);
    team.run(2min);
    EXPECT_EQ(team.stores_with(word), 0) << word;
    EXPECT_THAT(search_matches(team, word), IsEmpty()) << word;
  }
}

TEST(ApiSearch, NoLongerFindsNotesThatHaveExpired) {
  ReplicaCluster cluster(1, 1, {.retention = {10min, 1min, 10s, 1min}});
  const auto found = [&](const std::string& word) {
    return json::parse(cluster.ask(0, ReplicaCluster::get("/api/v1/incidents?q=" + word)).body)
        .at("incidents")
        .size();
  };
  cluster.type(0, "declare Checkout\nnote an otter");
  cluster.type(0, "cause: a heron");
  EXPECT_EQ(found("otter"), 1);
  for (int minute = 0; minute < 14; ++minute) {
    cluster.type(0, "list");  // Retention follows the time of Slack's requests.
    cluster.pass(1min);
  }
  EXPECT_EQ(found("otter"), 0);
  EXPECT_EQ(found("heron"), 1);
}

TEST(ApiInsights, AreEmptyWithoutIncidents) {
  ApiTeam team;
  const json insights = team.read("/insights");
  EXPECT_THAT(insights["weeks"], SizeIs(12));
  EXPECT_EQ(insights["weeks"].back()["since"], "2026-09-21T00:00:00Z");
  EXPECT_EQ(insights["weeks"].back()["severities"], json::object());
  EXPECT_EQ(insights["time_to_resolve"]["median_seconds"], nullptr);
  for (const char* bad : {"weeks=0", "weeks=105", "days=7"})
    EXPECT_EQ(team.call("GET", std::string("/insights?") + bad).status, 400) << bad;
}

TEST(ApiInsights, CountIncidentsAndFollowUpsAsTheirListsDo) {
  ApiTeam team;
  const auto add = [&](const char* severity, const std::string& day, const char* end) {
    const std::string path = team.declare({{"title", day}, {"severity", severity}});
    team.write("POST", path + "/tasks", {{"text", "fix it"}, {"due", "2026-09-21"}});
    json times = {{"started_at", "2026-" + day + "T00:00:00Z"}};
    if (end != nullptr) times["resolved_at"] = "2026-" + day + 'T' + end + ":00Z";
    team.write("PATCH", path, times);
    return path;
  };
  team.write("PATCH", add("1", "09-13", "09:00") + "/tasks/1", {{"due", "2026-09-20"}});
  add("1", "09-14", "01:00");
  add("1", "09-20", "04:00");
  add("2", "09-20", "02:00");
  add("2", "09-21", nullptr);
  for (const char* mark : {"drill", "false_alarm"})
    team.write("PATCH", add("1", "09-15", "08:00"), {{"mark", mark}});
  team.ir("add only a task");

  const json insights = team.read("/insights?weeks=2", {kOperator, 1});
  EXPECT_EQ(insights["since"], "2026-09-14T00:00:00Z");
  ASSERT_THAT(insights["weeks"], SizeIs(2));
  EXPECT_EQ(insights["weeks"][0]["severities"], json({{"1", 2}, {"2", 1}}));
  EXPECT_EQ(insights["weeks"][1]["severities"], json({{"2", 1}}));
  for (const json& week : insights["weeks"]) {
    for (const auto& one : week["severities"].items()) {
      EXPECT_THAT(team.titles("?state=declared&mark=none&severity=" + one.key() + "&since=" +
                              week.value("since", "") + "&until=" + week.value("until", "")),
                  SizeIs(one.value().get<std::size_t>()));
    }
  }
  EXPECT_EQ(insights["time_to_resolve"],
            json({{"incidents", 3}, {"median_seconds", 7200}, {"p90_seconds", 14'400}}));
  EXPECT_THAT(team.titles("?state=resolved&mark=none&since=2026-09-14"), SizeIs(3));
  EXPECT_EQ(insights["follow_ups"], json({{"open", 5}, {"overdue", 1}}));
  EXPECT_EQ(team.read("/tasks?follow_up=true")["total"], 5);
  EXPECT_EQ(team.read("/tasks?follow_up=true&overdue=true")["total"], 1);
}

TEST(ApiInsights, CountAlertsAndPagesAsTheirListsDo) {
  paging::Pager team;
  team.slack.users().add({.id = "U2", .real_name = "Bob", .time_zone = "Asia/Tokyo"});  // 23:13
  team.ir("web", "U2");
  for (const auto& [group, wait] : {std::pair{"quick", 20s}, {"slow", 70s}, {"drill", 5s}}) {
    const std::string path = team.fire(group);
    team.wait(wait);
    team.open("POST", team.last("ntfy").link());
    if (wait == 5s) team.write("PATCH", path, {{"mark", "drill"}});
  }
  const json disk = {{"alertname", "DiskFull"}};
  team.deliver({team.alert("a", disk), team.alert("b", disk), team.alert("c", disk)}, 0, "disks");

  const json insights = team.read("/insights", {kOperator, 2});
  const json& answered = insights["time_to_acknowledge"];
  EXPECT_EQ(answered["incidents"], 2);
  EXPECT_NEAR(answered["median_seconds"].get<double>(), 20, 1);  // Times are in whole seconds.
  EXPECT_NEAR(answered["p90_seconds"].get<double>(), 70, 1);
  EXPECT_EQ(insights["alerts"], json::parse(R"([
      {"name": "DiskFull", "firings": 3, "incidents": 1},
      {"name": "HighErrorRate", "firings": 2, "incidents": 2}])"));
  EXPECT_EQ(insights["pages"], json::parse(R"([
      {"person": {"id": "U1", "name": "Ann"}, "pages": 2, "at_night": 0},
      {"person": {"id": "U2", "name": "Bob"}, "pages": 1, "at_night": 1}])"));
  for (const auto& [filter, count] : {std::pair{"acknowledged=true", 2U},
                                      {"alert=DiskFull", 1U},
                                      {"alert=HighErrorRate", 2U},
                                      {"paged=U1", 2U},
                                      {"paged=U1&at_night=true", 0U},
                                      {"paged=U2&at_night=true", 1U}}) {
    EXPECT_THAT(team.titles(std::string("?state=declared&mark=not_drill&") + filter), SizeIs(count))
        << filter;
  }
}

TEST(ApiInsights, SearchAndTasksRevealNothingOfAnIncidentThatTheCallerMayNotSee) {
  paging::Pager team;
  team.slack.directory().add({"C2", "secret", true, {slack::fake::kBotUserId, "U1", "U2"}});
  team.run();
  std::string foreign = team.slack.client().command(team.now(), "U5", "/ir web");
  foreign.replace(foreign.find("team_id=T1"), 10, "team_id=T2");
  team.slack.users().add({.id = "U5", .name = "Eve"});
  const std::string reply = team.send(foreign).body;
  const std::size_t code = reply.find("/link/") + 6;
  const std::string outsider =
      team.sign_in({{"link", reply.substr(code, reply.find('|', code) - code)}});
  const std::string guest = team.sign_in_from_slack("U4");
  const auto view = [&](const std::string& who) {
    json all;
    for (const char* path : {"/incidents?q=otter", "/incidents?paged=U1", "/tasks", "/insights"})
      (all[path] = team.read(path, {who, 1})).erase("version");
    return all;
  };
  const auto add_incident = [&](const char* channel) {
    for (const char* command : {"declare Otter sev 1\nadd feed the otter", "cause: an otter",
                                "page <@U1>", "ack", "resolve"}) {
      team.ir(command, "U1", 0, channel);
      team.wait(2s);
    }
  };
  const json nothing = view(kOperator);
  add_incident("C2");
  const json shown = view(team.sign_in_from_slack("U2"));
  for (const auto& one : shown.items()) EXPECT_NE(one.value(), nothing[one.key()]) << one.key();
  for (const std::string& who : {team.sign_in_from_slack("U3"), guest, outsider,
                                 std::string(kReader), team.grant("robot", "responder")}) {
    EXPECT_EQ(view(who), nothing) << who;
  }
  add_incident("C1");
  EXPECT_EQ(view(kReader)["/tasks"]["total"], 1);
  for (const std::string& who : {guest, outsider}) EXPECT_EQ(view(who), nothing) << who;
}

}  // namespace
}  // namespace tests::api
