// A write that changes nothing on its side of a partition counts like any other.
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

json rota_of(const char* person) {
  json schedule = json::parse(R"({"layers": [{"start": "2026-01-05", "period": "1 week"}]})");
  schedule["layers"][0]["participants"] = {person};
  return schedule;
}

json policy_for_rota(const char* schedule) {
  return {{"steps", {{{"notify", {{{"schedule", schedule}}}}}}}};
}

json file_of(const char* section, const char* name, const json& value) {
  return {{section, {{name, value}}}};
}

json window_for_all() {
  return json::parse(R"({"match": {}, "hours": {"zone": "UTC", "from": "02:00", "to": "04:00"}})");
}

class Restatements : public testing::Test {
 protected:
  // Peer 0 and peer 2 are on different sides after split_off(2).
  json apply_on(std::size_t peer, const json& file, const std::string& query = "") {
    const json plan = team.write("POST", "//apply?wait=local" + query, file, {.peer = peer});
    team.wait(1s);
    return plan;
  }
  void put_on(std::size_t peer, const std::string& path, const json& body) {
    team.write("PUT", path, body, {.peer = peer});
    team.wait(1s);
  }
  // Returns null for a deleted key. All peers must agree.
  json stored(const std::string& key) {
    const auto on = [&](std::size_t peer) {
      return team.call("GET", "//config/incident/" + key, {}, {.peer = peer})
          .body.value("value", json());
    };
    for (const std::size_t peer : {1, 2}) EXPECT_EQ(on(peer), on(0)) << key;
    return on(0);
  }
  std::vector<std::string> woken() {
    team.fire();
    team.wait(5s);
    return team.received();
  }
  std::string conflict() { return team.doctor("concurrent-values"); }

  const json original{{"schedules", {{"days", rota_of("U1")}}},
                      {"policies", {{"checkout", policy_for_rota("days")}}}};
  Pager team{original};
};

TEST_F(Restatements, AHealthyClusterStoresNothing) {
  const json before = team.read("//config?prefix=incident/");
  const json audit = team.read("//audit");
  json file = original;
  file["maintenance"]["none"] = nullptr;
  EXPECT_FALSE(apply_on(0, file).contains("restated"));
  EXPECT_EQ(team.read("//config?prefix=incident/"), before);
  EXPECT_EQ(team.read("//audit"), audit);
}

TEST_F(Restatements, SendNoNoticeAndKeepTheHistoryAndTheAuthor) {
  team.wait(10min);
  team.split_off(2);
  const auto state = [&] {
    crdt::Repository repository;
    repository.use(team.cluster.store(2).begin());
    const crdt::VersionVector past = repository.version("paging/schedule/days").value();
    team.cluster.store(2).abort();
    return std::tuple(past, team.read("//config/incident/applied", {.peer = 2}),
                      team.read("//config/incident/schedules/days", {.peer = 2})["set_by"],
                      team.dms("U1"), team.notices.size());
  };
  const auto before = state();
  const json plan = apply_on(2, original, "&user=robot");
  EXPECT_THAT(plan["changes"], IsEmpty());
  EXPECT_EQ(plan["restated"], 2);
  team.rejoin();
  team.wait(5min);
  EXPECT_EQ(state(), before);
  EXPECT_EQ(conflict(), "");
}

TEST_F(Restatements, ALaterFileCountsAndIsReportedUntilItIsAppliedAgain) {
  team.split_off(2);
  apply_on(0, file_of("schedules", "days", rota_of("U2")));
  apply_on(2, original);
  team.rejoin();
  EXPECT_THAT(woken(), ElementsAre("ntfy ann"));
  EXPECT_THAT(conflict(), HasSubstr("schedules/days"));
  apply_on(1, original);
  EXPECT_EQ(conflict(), "");
}

TEST_F(Restatements, SoDoesConfigSet) {
  const json value = stored("schedules/days");
  team.split_off(2);
  apply_on(0, file_of("schedules", "days", rota_of("U2")));
  put_on(2, "//config/incident/schedules/days?wait=local", {{"value", value}});
  team.rejoin();
  EXPECT_EQ(stored("schedules/days"), value);
}

TEST_F(Restatements, AnEarlierFileYieldsWithoutAFinding) {
  apply_on(0, file_of("maintenance", "old", window_for_all()));
  json file = original;
  file["maintenance"] = {{"old", window_for_all()}, {"new", nullptr}};
  file["people"]["kim"] = nullptr;
  team.split_off(2);
  apply_on(2, file);
  file["schedules"]["days"] = rota_of("U2");
  file["maintenance"] = {{"old", nullptr}, {"new", window_for_all()}};
  file["people"]["kim"] = {{"name", "Kim"}};
  apply_on(0, file);
  team.rejoin();
  EXPECT_EQ(stored("schedules/days")["layers"][0]["participants"], json({"U2"}));
  EXPECT_EQ(stored("maintenance/old"), json());
  EXPECT_NE(stored("maintenance/new"), json());
  EXPECT_NE(stored("people/kim"), json());
  EXPECT_EQ(conflict(), "");
}

// The section, the entry's value and a changed one.
using RestatedEntry = std::tuple<const char*, const char*, const char*>;
class RestatedSections : public Restatements, public testing::WithParamInterface<RestatedEntry> {
 protected:
  // Returns what is stored after these values have been applied in turn, the first before the
  // partition.
  json cross(const json& before, const json& first, const json& second) {
    apply_on(0, file_of(section, "it", before));
    team.split_off(2);
    apply_on(0, file_of(section, "it", first));
    for (int i = 0; i < 2; ++i) apply_on(2, file_of(section, "it", second));
    team.rejoin();
    return stored(section + std::string("/it"));
  }

  const char* section = std::get<0>(GetParam());
  const json value = json::parse(std::get<1>(GetParam()));
  const json changed = json::parse(std::get<2>(GetParam()));
};

TEST_P(RestatedSections, TheLaterWriteCounts) {
  EXPECT_EQ(cross(nullptr, value, nullptr), json());
  EXPECT_EQ(cross(value, changed, value), value);
  EXPECT_EQ(cross(value, changed, nullptr), json());
  EXPECT_EQ(cross(value, nullptr, value), value);
  team.split_off(2);
  apply_on(2, file_of(section, "it", value));
  team.rejoin();
  EXPECT_EQ(stored(section + std::string("/it")), value);
  apply_on(1, file_of(section, "it", nullptr));
  EXPECT_EQ(stored(section + std::string("/it")), json());
}

INSTANTIATE_TEST_SUITE_P(
    Kinds, RestatedSections,
    testing::Values(RestatedEntry{"heartbeats", R"({"every": "1h"})", R"({"every": "2h"})"},
                    RestatedEntry{"models", R"({"events": ["task.added"], "aggregate": "count"})",
                                  R"({"events": ["task.removed"], "aggregate": "count"})"},
                    RestatedEntry{"services", R"({"policy": "checkout"})",
                                  R"({"policy": "checkout", "name": "New"})"}));

TEST_F(Restatements, ARevertedFileBringsBackWhatItsEntriesName) {
  team.split_off(2);
  apply_on(0, {{"schedules", {{"days", nullptr}, {"nights", rota_of("U2")}}},
               {"policies", {{"checkout", policy_for_rota("nights")}}}});
  EXPECT_THAT(apply_on(2, original, "&prune=true")["warnings"].dump(), HasSubstr("out of reach"));
  team.rejoin();
  EXPECT_THAT(woken(), ElementsAre("ntfy ann"));
}

TEST_F(Restatements, KeepALongValue) {
  json rules = json::parse(R"({"rules": []})");
  for (int i = 0; i < 100; ++i) {
    rules["rules"].push_back(
        {{"match", {{"host", std::string(180, 'a') + std::to_string(i)}}}, {"page", "checkout"}});
  }
  apply_on(0, {{"alerts", rules}});
  const json value = stored("alerts");
  team.split_off(2);
  apply_on(0, {{"alerts", {{"rules", json::array()}}}});
  apply_on(2, {{"alerts", rules}});
  team.rejoin();
  EXPECT_EQ(stored("alerts"), value);
}

TEST_F(Restatements, GiveNoAccessBackAndAreReported) {
  const json kim{{"name", "Kim"}};
  const json left{{"name", "Kim"}, {"deactivated", "2026-01-01T00:00:00Z"}};
  const std::tuple<const char*, const char*, json, json> cases[] = {
      {"people", "deleted", kim, nullptr},
      {"people", "left", kim, left},
      {"people", "demoted", {{"operator", true}}, json::object()},
      {"people", "robbed", {{"contacts", {{{"ntfy", "stolen"}}}}}, json::object()},
      {"teams", "shrunk", {{"managers", {"U1", "U2"}}}, {{"managers", {"U1"}}}}};
  for (const auto& [section, name, before, after] : cases) {
    const std::string key = crdt::concat(section, "/", name);
    apply_on(0, file_of(section, name, before));
    team.split_off(2);
    apply_on(0, file_of(section, name, after));
    apply_on(2, file_of(section, name, before));
    team.rejoin();
    EXPECT_EQ(stored(key), after) << key;
    EXPECT_THAT(conflict(), HasSubstr(key));
    team.write("DELETE", "//config/incident/" + key, {});
    EXPECT_EQ(conflict(), "");
  }
}

TEST_F(Restatements, UndoNoRename) {
  team.split_off(2);
  apply_on(0, file_of("schedules", "shifts", {{"renamed_from", "days"}}));
  apply_on(2, original);
  team.rejoin();
  EXPECT_EQ(stored("schedules/days"), json());
  EXPECT_THAT(woken(), ElementsAre("ntfy ann"));
}

TEST_F(Restatements, AnEditorsRequestIsNone) {
  const std::string version = team.read("/configuration?section=schedules")["version"];
  team.split_off(2);
  apply_on(0, file_of("schedules", "days", rota_of("U2")));
  apply_on(2, file_of("schedules", "days", rota_of("U1")), "&if_version=" + version);
  team.rejoin();
  EXPECT_THAT(woken(), ElementsAre("ntfy bob"));
}

TEST_F(Restatements, AnAbsentHandleIsNotAFormerPerson) {
  team.grant("kim", "reader");
  team.split_off(2);
  apply_on(0, file_of("people", "kim", nullptr));
  EXPECT_EQ(team.doctor("leaver-token"), "");
}

TEST_F(Restatements, TheLaterListOfContactsCounts) {
  const auto list = [](const char* topic) { return json{{"contacts", {{{"ntfy", topic}}}}}; };
  const auto cross = [&](const char* first, const char* second) {
    team.split_off(2);
    put_on(0, "/people/U1/contacts", list(first));
    put_on(2, "/people/U1/contacts", list(second));
    team.rejoin();
    return team.read("/people/U1/contacts", {.peer = 1})["contacts"].dump();
  };
  EXPECT_THAT(cross("typo", "ann"), AllOf(HasSubstr("\"ann\""), Not(HasSubstr("typo"))));
  EXPECT_THAT(woken(), ElementsAre("ntfy ann"));
  EXPECT_THAT(cross("ann", "tablet"), AllOf(HasSubstr("tablet"), Not(HasSubstr("\"ann\""))));
}

TEST_F(Restatements, TheLaterChoiceOfNoticesCounts) {
  for (const bool is_wanted : {true, false}) {
    team.write("PATCH", "/people/U1/notices", {{"swap", is_wanted}});
    team.split_off(2);
    team.write("PATCH", "/people/U1/notices", {{"swap", !is_wanted}});
    team.wait(1s);
    team.write("PATCH", "/people/U1/notices", {{"swap", is_wanted}}, {.peer = 2});
    team.rejoin();
    EXPECT_EQ(team.read("/people/U1/notices")["swap"], is_wanted);
  }
}

}  // namespace
}  // namespace tests::paging
