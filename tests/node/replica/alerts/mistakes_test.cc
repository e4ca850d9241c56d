// Rules, routes, windows and mappings are refused for the same mistakes. Stored ones are reported.
#include "slack/base/json/json_file.h"
#include "tests/node/replica/paging/unchecked_store.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

json from_yaml_line(const std::string& text) {
  return slack::parse_edited_file("value: " + text).value()["value"];
}

json with_condition_everywhere(const json& match) {
  json file;
  file["alerts"]["rules"][0] = {{"match", match}, {"page", "managers"}};
  file["services"]["shop"]["policy"] = "checkout";
  file["services"]["shop"]["routes"][0] = {{"match", match}, {"policy", "managers"}};
  file["sources"]["probe"] = {{"title", "${name}"}, {"when", match}};
  return file;
}

// Stores the file as release 0.6.0 would. Returns the warnings for applying it again.
std::string warnings_once_stored(Shop& team, const json& file) {
  json values;
  for (const auto& [section, value] : file.items()) {
    if (section == "alerts") {
      values[section] = value;
      continue;
    }
    for (const auto& [name, entry] : value.items())
      values[crdt::concat(section, "/", name)] = entry;
  }
  store_unchecked(team, values.dump().c_str());
  return team.write("POST", "//apply?strict=true", file).at("warnings").dump();
}

// Returns whether each finding about a mistake is a problem.
std::vector<bool> mistake_levels(Shop& team) {
  std::vector<bool> levels;
  const json health = team.read("/health");
  for (const json& one : health.at("findings")) {
    if (one.at("name") == "broken-alert-rule") levels.push_back(one.at("wrong") == true);
  }
  return levels;
}

TEST(Mistakes, InAConditionAreRefusedWhereverItIsAndReportedIfStored) {
  Shop team;
  for (const char* match : {"{env: prod|staging}",
                            "{env: db-.*}",
                            "{env: {not: prod production}}",
                            "{host: db-1 db-2}",
                            "{tier: {not: prod/live}}",
                            "{severity: P1 and P2}",
                            "{env: {not_regex: prod production}}",
                            "{env: '!prod'}",
                            "{env: “prod”}",
                            "{env: db–1}",
                            "{env: 'prod, staging'}",
                            "{env: [a, /prod/]}",
                            "{env: {is: db-%}}",
                            "{env!: prod}",
                            "{env: 'db[0-9]'}",
                            "{env: {not: prod|production}}",
                            "{“env”: {not: prod}}",
                            "{env: {regex: db-*}}",
                            "{env: {regex: /db-.*/}}",
                            "{env: {not_regex: “prod”}}",
                            "{env: {regex: '!prod'}}",
                            "{env: {not_regex: a | b}}",
                            "{env: {not_regex: prod |live}}",
                            "{env: {not_regex: 'prod,live'}}",
                            "{env: {not_regex: '[prod|live]'}}"}) {
    const json file = with_condition_everywhere(from_yaml_line(match));
    for (const auto& [section, value] : file.items())
      EXPECT_EQ(team.call("POST", "//apply", json::object({{section, value}})).status, 400)
          << match;
    EXPECT_THAT(warnings_once_stored(team, file),
                AllOf(HasSubstr("$.alerts.rules[0].match."), HasSubstr("$.sources.probe.when."),
                      HasSubstr("$.services.shop.routes[0].match.")))
        << match;
    EXPECT_THAT(mistake_levels(team), ElementsAre(false, false, false)) << match;
  }
}

TEST(Mistakes, AreNotSeenInUsualConditionsOrFields) {
  Shop team;
  json file = with_condition_everywhere(json::parse(R"({
      "a": ["db-*", "10.0.*", "*.example.com", "[ALERT]*", "/var/log", "/", "Disk 90%", "", "it's"],
      "alertname": {"not": "Critical error"}, "team": "Data Platform", "env": {"regex": "a[ ]b"},
      "b": {"not_regex": ["db-.*", "db-\\d*", "[a-z*]*", "(a|b)-\\*", "/api/.*", "a,b"]}})"));
  file["sources"]["other"] = json::parse(R"({"title": "Backup failed",
      "key": {"from": "${text}", "regex": "\"(.*)\""}, "severity": ["${level}", "error"],
      "status": {"from": ["${state}", "down"], "map": {"[ok]*": "resolved", "*": "firing"}}})");
  team.apply(file);
  EXPECT_EQ(team.doctor("broken-alert-rule"), "");
}

TEST(Mistakes, ThatMayBeMeantGetOnlyAWarning) {
  Shop team;
  for (const char* file :
       {"{alerts: {rules: [{match: {team: Data Platform}, private: true, lead: U1}]}}",
        "{sources: {a: {title: Backup failed}}}"})
    EXPECT_THAT(team.apply(from_yaml_line(file))["warnings"].dump(), HasSubstr("may be meant"));
}

TEST(Mistakes, AreProblemsIfTheySilenceOrExposeAlerts) {
  Shop team;
  const auto source = [](const std::string& fields) { return "{sources: {a: {" + fields + "}}}"; };
  const auto routes = [](const std::string& list) {
    return "{services: {shop: {policy: checkout, routes: [" + list + "]}}}";
  };
  const std::pair<std::string, bool> cases[] = {
      {routes("{match: {env: {not: prod|production}}, notify: false}"), true},
      {routes("{match: {env: prod|live}, policy: managers}, {match: {}, notify: false}"), true},
      {routes("{match: {env: {not: prod production}}, notify: false}"), true},
      {routes("{match: {team: {not: web data}}, notify: false}"), false},
      {routes("{match: {env: dev|test}, notify: false}"), false},
      {"{alerts: {rules: [{match: {env: {not_regex: prod-*}}, ignore: true}]}}", true},
      {"{alerts: {rules: [{match: {team: “sec”}, private: true, lead: U1}]}}", true},
      {"{maintenance: {a: {match: {env: “dev”}, hours: {zone: UTC, from: '01:00', to: '02:00'}}}}",
       false},
      {source("title: '${a}', status: {from: state, map: {down: firing, '*': ignore}}"), true},
      {source("title: '${a}', status: {from: '${b}', map: {down|bad: firing, '*': ignore}}"), true},
      {source("title: subject"), false},
      {source("title: [subject, '${a}']"), false},
      {source("title: {from: '${a}', regex: /job .+/}"), false}};
  for (const auto& [text, is_problem] : cases) {
    json file = json::parse(R"({"alerts": {"rules": []}, "sources": {"a": null},
        "maintenance": {"a": null}, "services": {"shop": {"policy": "checkout"}}})");
    const json change = from_yaml_line(text);
    file.update(change);
    EXPECT_THAT(warnings_once_stored(team, file), HasSubstr("$." + change.begin().key())) << text;
    EXPECT_THAT(mistake_levels(team), ElementsAre(is_problem)) << text;
  }
}

TEST(SlowExpressions, AreRefusedInRulesAndMappings) {
  Shop team;
  json rules;
  json mapping{{"title", "${a}"}};
  for (int i = 0; i < 20; ++i) {
    rules["alerts"]["rules"][i]["match"]["host"]["regex"] = ".*a.{200}1";
    mapping["labels"][std::to_string(i)] = {{"from", "${a}"}, {"regex", R"(\pL{8}1)"}};
  }
  EXPECT_THAT(team.call("POST", "//apply", rules).reply.body, HasSubstr("too slow"));
  const json tried{{"mapping", mapping.dump()}, {"body", R"({"a": 1})"}};
  EXPECT_THAT(team.call("POST", "/services/shop/try-mapping", tried).reply.body,
              HasSubstr("too slow"));
}

}  // namespace
}  // namespace tests::paging
