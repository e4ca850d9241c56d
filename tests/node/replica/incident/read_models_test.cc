#include "crdt/repository/keyspace.h"
#include "node/state/export.h"
#include "tests/node/replica/incident/team.h"
#include "tests/support/restart_with.h"

namespace tests::incident {
namespace {

using nlohmann::json;

struct ReadModels : testing::Test {
  void declare(const std::string& name, const std::string& definition) {
    const auto reply = team.post("/apply", R"({"models": {")" + name + "\": " + definition + "}}");
    ASSERT_EQ(reply.status, 200) << reply.body;
    team.cluster.pass(100ms);
  }

  // The rows as CSV lines joined by spaces, or the state if the result is partial.
  std::string rows(const std::string& name, std::size_t peer = 0) {
    const auto reply =
        team.cluster.ask(peer, ReplicaCluster::get("/models/" + name + "?format=csv"));
    if (app::header_of(reply, "Muster-Partial") != "false") return "partial: " + reply.body;
    std::string text = reply.body.substr(reply.body.find('\n') + 1);
    std::erase(text, '\r');
    std::ranges::replace(text, '\n', ' ');
    return text.substr(0, text.size() - 1);
  }

  void expect_everywhere(const std::string& name, const std::string& expected) {
    ASSERT_TRUE(team.cluster.settle());
    for (std::size_t peer = 0; peer < 3; ++peer) EXPECT_EQ(rows(name, peer), expected) << peer;
  }

  json listed(const std::string& name, std::size_t peer = 0) {
    for (const json& model : team.get("/models", peer).value("models", json())) {
      if (model["name"] == name) return model;
    }
    return {};
  }

  // The keys of the read models' rows that start with `prefix`.
  std::vector<std::string> local_keys(const std::string& prefix) {
    std::vector<std::string> keys;
    for (const auto& [key, value] : team.cluster.store(0).contents()) {
      if (key.starts_with(crdt::keyspace::local_rows("models") + prefix)) keys.push_back(key);
    }
    return keys;
  }

  void restart(std::size_t peer) {
    team.cluster.crash(peer);
    team.cluster.start(peer);
  }

  const std::string added = R"({"events": ["task.added"], "aggregate": "count"})";
  Team team;
};

TEST_F(ReadModels, CountPastAndLiveEventsOnceOnBothSidesOfAPartition) {
  team.ir("add one");
  team.split_off(2);
  declare("added", added);
  const std::string retried = team.slack.client().command(team.now(), "U1", "/ir add two");
  team.send(retried, 0);
  team.run(3s);
  team.send(retried, 2);  // Signed again, and handled again.
  team.ir("add three", "U2", 2);
  EXPECT_EQ(rows("added", 1), "2");
  EXPECT_TRUE(listed("added", 2).is_null());
  team.cluster.heal();
  expect_everywhere("added", "3");
  team.ir("add four");
  EXPECT_EQ(rows("added"), "4");
}

TEST_F(ReadModels, RefoldAnIncidentWhenALateEventArrives) {
  declare("phases",
          R"x({"events": "phase.ended", "group_by": "phase", "aggregate": "sum(duration)"})x");
  declare("ack", R"x({"events": "incident.acknowledged", "group_by": ["severity", "person"],
                      "filter": {"severity": "sev2"}, "aggregate": "max(since_declared)"})x");
  const crdt::WallTime start = team.now();
  const auto type_at = [&](std::chrono::seconds time, const char* text, std::size_t peer) {
    team.cluster.pass(std::chrono::ceil<std::chrono::milliseconds>(start + time - team.now()));
    team.ir(text, peer == 2 ? "U2" : "U1", peer);
  };
  type_at(0s, "declare Checkout is down sev 2", 0);
  team.split_off(2);
  type_at(20s, "status identified", 2);
  type_at(50s, "status monitoring", 0);
  type_at(90s, "resolve", 0);
  EXPECT_EQ(rows("phases"), "investigating,50 monitoring,40");
  EXPECT_EQ(rows("ack"), "2,U1,50");
  team.cluster.heal();
  expect_everywhere("phases", "identified,30 investigating,20 monitoring,40");
  expect_everywhere("ack", "2,U2,20");
  expect_everywhere("stats", "2,1,1,20,20,90,90,0");
}

TEST_F(ReadModels, CountTheEventsOfMergedIncidentsUnderTheOneThatRemains) {
  team.slack.setup().enterprise = "E1";
  declare("m", R"({"events": "task.added", "group_by": "incident", "aggregate": "count"})");
  team.split_off(2);
  team.ir("add first", "U1", 0);
  team.run(2s);
  team.slack.setup().other_team = "T2";
  team.ir("declare Down\nadd second", "U2", 2);
  EXPECT_EQ(rows("m", 2), "T2/C1,1");
  team.cluster.heal();
  team.run(40s);
  expect_everywhere("m", "T1/C1,2");
  expect_everywhere("stats", ",1,0,,,,,0");
}

TEST_F(ReadModels, ResumeABackFillAfterACrashAndMarkItPartial) {
  std::string tasks;
  for (int i = 0; i < 20; ++i) tasks += "add task " + std::to_string(i) + '\n';
  // Direct messages have no boards, whose posting would keep the cluster from settling.
  for (int i = 0; i < 100; ++i) team.cluster.type(0, tasks, "U1", "DB" + std::to_string(i));
  ASSERT_EQ(rows("stats"), "");
  ASSERT_EQ(team.post("/apply", R"({"models": {"added": )" + added + "}}").status, 200);
  team.cluster.pass(3ms);
  const json before = listed("added");
  ASSERT_EQ(before["state"], "back_filling");
  EXPECT_EQ(before["partial"], true);
  EXPECT_EQ(before["progress"]["total"], 100);
  ASSERT_GT(before["progress"]["done"], 0);
  restart(0);
  EXPECT_GE(listed("added")["progress"]["done"], before["progress"]["done"]);
  team.cluster.type(0, "add to a channel that is done", "U1", "DB0");
  team.cluster.type(0, "add to one that is not", "U1", "DB99");
  expect_everywhere("added", "2002");
}

TEST_F(ReadModels, ReadAHistoryThatIsLongerThanOneStep) {
  declare("notes", R"({"events": "note.added", "aggregate": "count"})");
  for (int i = 0; i < 300; ++i) team.cluster.type(i % 3, "note number " + std::to_string(i));
  expect_everywhere("notes", "300");
}

TEST_F(ReadModels, DropPurgedAndExpiredEventsFromTheirTotals) {
  declare("added", added);
  team.ir("declare Old");
  team.ir("add old");
  team.ir("declare Secret", "U1", 0, "C2");
  team.ir("add secret", "U1", 0, "C2");
  expect_everywhere("added", "2");
  ASSERT_EQ(team.post("/forget", R"({"channel": "T1/C2"})").status, 200);
  expect_everywhere("added", "1");
  expect_everywhere("stats", ",1,0,,,,,0");

  // Moves the cutoff directly, as retention does: a day of virtual time would take long.
  team.run(5s);
  const crdt::WallTime cutoff = team.now();
  team.run(5s);
  team.ir("add new");
  restart_with(team.cluster, 0, [&](crdt::Repository& repository) {
    const std::string key(crdt::kCutoffKey);
    crdt::Edit edit(**repository.document(key), repository.epoch(), {}, {});
    crdt::advance_cutoff(edit, cutoff);
    ASSERT_TRUE(repository.apply({{{key, edit.finish()}}, {}}));
  });
  EXPECT_EQ(rows("added"), "1");
  EXPECT_THAT(team.ir("at 1h ago"), HasSubstr("only as far back as"));
}

TEST_F(ReadModels, CountAnImportOnceHoweverOftenItIsRepeated) {
  ReplicaCluster other(1, 99);
  other.type(0, "add imported", "U1", "C9");
  json lines = json::array();
  crdt::Repository repository;
  repository.use(other.store(0).begin());
  const std::string key = "channel/T1/C9";
  lines.push_back(json::parse(node::to_line(key, repository.copy_of(key).value())));
  ASSERT_TRUE(repository.scan_records("t", [&](crdt::BytesView name, crdt::BytesView value) {
    lines.push_back(
        json::parse(node::to_line(crdt::Record{crdt::Bytes(name), crdt::Bytes(value)})));
    return true;
  }));
  other.store(0).abort();
  declare("added", added);
  for (int round = 0; round < 2; ++round) {
    ASSERT_EQ(team.post("/import", json{{"lines", lines}}.dump()).status, 200);
    expect_everywhere("added", "1");
  }
}

TEST_F(ReadModels, RebuildAChangedOrReplayedModelAndEraseTheOldRows) {
  team.ir("add one");
  team.ir("add two", "U2", 0, "C2");
  declare("m", added);
  expect_everywhere("m", "2");
  declare("m", R"({"events": "task.added", "group_by": "person", "aggregate": "count"})");
  expect_everywhere("m", "U1,1 U2,1");
  const std::vector<std::string> shares = local_keys("p");
  ASSERT_EQ(shares.size(), 2U);

  team.cluster.store(0).begin().erase(shares.front());
  ASSERT_TRUE(team.cluster.store(0).commit());
  ASSERT_EQ(rows("m"), "U2,1");
  ASSERT_EQ(team.cluster
                .ask(1, {.listener = node::Listener::kAdmin,
                         .method = "POST",
                         .target = "/replay/m",
                         .authorization = kOperator})
                .status,
            200);
  expect_everywhere("m", "U1,1 U2,1");

  declare("m", "null");
  EXPECT_THAT(rows("m"), HasSubstr("there is no such model; the models are stats"));
  EXPECT_THAT(local_keys("p"), IsEmpty());
}

TEST_F(ReadModels, RepairEachKindOfCorruptRowWithoutAWrongCompleteResult) {
  declare("added", added);
  int tasks = 0;
  for (const char* kind : {"p", "i", "s"}) {
    team.ir("add task " + std::to_string(++tasks));
    ASSERT_EQ(rows("added"), std::to_string(tasks));
    team.cluster.store(0).begin().put(local_keys(kind).at(0), "not what was written");
    ASSERT_TRUE(team.cluster.store(0).commit());
    restart(0);
    if (*kind == 'p') {
      EXPECT_THAT(rows("added"), testing::StartsWith("partial"));
    }
    team.ir("add task " + std::to_string(++tasks));
    EXPECT_EQ(rows("added"), std::to_string(tasks)) << kind;
  }
}

TEST_F(ReadModels, RefuseBadQueriesAndAReadOnlyPeer) {
  declare("added", added);
  for (const char* target :
       {"/models/added?format=xml", "/models/added?days=3", "/models/stats?days=0"}) {
    EXPECT_EQ(team.cluster.ask(0, ReplicaCluster::get(target)).status, 400) << target;
  }
  for (const char* target : {"/replay/added", "/apply"}) {
    EXPECT_EQ(team.post(target, "{}", kReader).status, 403) << target;
  }
  team.cluster.store(0).set_disk_full(true);
  team.cluster.type(0, "add one");
  EXPECT_EQ(team.cluster.ask(0, ReplicaCluster::get("/models/added")).status, 503);
}

}  // namespace
}  // namespace tests::incident
