// Runs the tests in each monitor's file, and reads bodies that are not quite JSON.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <fstream>

#include "slack/base/json/json_file.h"
#include "tests/slack/features/alerts/event_laws.h"
#include "tests/support/places.h"

namespace slack::alerts {
namespace {

using nlohmann::json;
using testing::HasSubstr;
using testing::Not;

struct Heard {
  std::string key;
  bool is_resolved = false;
  Labels labels;
};

Heard hear(const std::string& monitor, json body, const json& change = json::object()) {
  if (!change.empty()) body.merge_patch(change);
  const SentBody sent = Sources().read(monitor == kMailSource ? kMailSource : kGenericSource,
                                       body.is_string() ? body.get<std::string>() : body.dump());
  EXPECT_EQ(sent.error, "");
  if (sent.items.empty()) return {};
  const SentItem& item = sent.items.front();
  EXPECT_EQ(item.source, monitor);
  if (item.group)
    return {item.group->group_key, item.group->alerts.at(0).end.has_value(),
            item.group->alerts.at(0).labels};
  EXPECT_NE(item.event.action, EventAction::kIgnore);
  return {item.event.key, item.event.action == EventAction::kResolve,
          alert_of(item.event, item.source).labels};
}

void run_monitor_test(const std::string& name, const json& test) {
  SCOPED_TRACE(name + ": " + test.at("body").dump());
  const Heard first = hear(name, test["body"]);
  EXPECT_FALSE(first.is_resolved);
  EXPECT_EQ(label_value(first.labels, "alertname"), string_at(test, "title"));
  EXPECT_EQ(label_value(first.labels, "severity"), string_at(test, "severity"));
  for (const auto& label : child(test, "labels").items())
    EXPECT_EQ(label_value(first.labels, label.key()), scalar_text(label.value()));
  for (const std::string kind : {"repeat", "other", "recovery"}) {
    if (!test.contains(kind) && kind != "other") continue;
    const Heard next = hear(name, test["body"], test.at(kind));
    EXPECT_EQ(next.key == first.key, kind != "other") << kind << ": " << next.key;
    EXPECT_EQ(next.is_resolved, kind == "recovery") << kind;
  }
}

TEST(Monitors, EachPassesTheTestsInItsFile) {
  for (const auto& [path, content] : monitor_files()) {
    const json file = parse_edited_file(content).value();
    EXPECT_FALSE(child(file, "tests").empty()) << path;
    for (const json& test : child(file, "tests"))
      run_monitor_test(std::string(path.substr(0, path.find('.'))), test);
  }
}

TEST(Monitors, TheManualHasTheTableThatTheFilesGive) {
  std::string table = "| Monitor | Source | Setup | Has run |\n| --- | --- | --- | --- |\n";
  for (const auto& [name, one] : monitors()) {
    table += "| " + one.title + " | `" + name + "` | " +
             (one.path.ends_with(kGenericSource) ? one.hint : "See its own section.") +
             (one.has_run ? " | Yes |\n" : " | No |\n");
  }
  std::ifstream in(tests::source_dir() + "/docs/guides/sources.md");
  EXPECT_NE(std::string(std::istreambuf_iterator<char>(in), {}).find(table + '\n'),
            std::string::npos)
      << "Put this into docs/guides/sources.md:\n"
      << table;
}

TEST(Monitors, ABodyInMustersOwnFormatIsNoMonitors) {
  for (const char* body :
       {R"({"title": "[Recovered] a"})", R"({"title": "[Recovered] a", "event_type": "disk"})",
        R"({"title": "a", "severity": "critical", "state": "ok"})",
        R"({"title": "a", "severity": "critical", "state": "pending", "ruleName": "r"})",
        R"({"title": "a", "id": 1, "message": "b", "level": "ok"})",
        R"({"title": "a", "status": "firing", "state": "ok"})"})
    EXPECT_FALSE(hear("generic", json::parse(body)).is_resolved);
  EXPECT_THAT(
      hear("grafana-oncall", {{"title", "a"}, {"alert_uid", 1}, {"state", "alerting"}}).labels,
      testing::Contains(testing::Pair("integration", "generic")));
}

TEST(Monitors, AnExtraFieldDoesNotKeepAScriptFromResolvingItsAlert) {
  const json body{{"title", "a"}, {"alert_uid", "u"}, {"message", "b"}};
  const Heard end = hear("generic", body, {{"status", "resolved"}});
  EXPECT_TRUE(end.is_resolved);
  EXPECT_EQ(end.key, hear("generic", body).key);
}

TEST(Monitors, WhatATemplateHasNotEscapedIsRepaired) {
  for (const std::string title :
       {"Line 1\nLine 2", R"(C:\ is full)", R"(Get "https://a.test": timeout)", R"(C:\users)"})
    EXPECT_EQ(label_value(hear("generic", R"({"title": ")" + title + R"(", "key": "k",})").labels,
                          "alertname"),
              title);
}

TEST(Monitors, AListKeepsItsOrderAndItsReadableItems) {
  const SentBody sent = Sources().read(
      kGenericSource, R"([{"title": "a"}, {"b": 1}, {"title": "a", "status": "ok"}])");
  ASSERT_EQ(sent.items.size(), 2U);
  EXPECT_EQ(sent.items[1].event.action, EventAction::kResolve);
  EXPECT_THAT(sent.error, testing::StartsWith("$[1]: title"));
  const json many(std::vector<json>(kListedEventsMax + 1, {{"title", "a"}, {"key", "k"}}));
  EXPECT_THAT(Sources().read(kGenericSource, many.dump()).error, HasSubstr("can have 1000"));
}

TEST(Monitors, ATableTakesTheLongestPattern) {
  const Mapping mapping = parse_input(
                              R"({"title": "a",
"status": {"from": "${s}", "map": {"[Recovered*": "resolved", "*": "firing"}}})",
                              read_mapping)
                              .value();
  EXPECT_EQ(apply_mapping(mapping, {{"s", "[Recovered] Shop"}})->action, EventAction::kResolve);
  EXPECT_EQ(apply_mapping(mapping, {{"s", "[Warn] Shop"}})->action, EventAction::kTrigger);
}

TEST(Monitors, AMappingDecidesOnTheWholeTextAndKeepsItsStart) {
  const char* written = R"x({"when": {"text": "*failed*"}, "key": "${text}",
      "title": {"from": "${text}", "regex": "(\\w+) failed"},
      "description": {"from": "${text}", "regex": ".+"},
      "url": {"from": "${text}${text}${text}${text}${text}", "map": {"*failed": "all", "*": "cut"}},
      "status": {"from": "${text}", "map": {"*failed*": "firing", "*": "resolved"}}})x";
  const Mapping mapping = parse_input(written, read_mapping).value();
  const json body{{"text", std::string(100'000, '.') + "backup FAILED"}};
  BodyReader reader(body);
  EXPECT_TRUE(mapping.recognizes(reader));
  const AlertEvent event = apply_mapping(mapping, body).value();
  EXPECT_EQ(event.action, EventAction::kTrigger);
  EXPECT_EQ(event.title, "backup");
  EXPECT_EQ(event.key, std::string(4096, '.'));
  EXPECT_EQ(event.description, event.key);
  EXPECT_EQ(event.url, "all");
}

TEST(Monitors, UnmappedFieldsBecomeLabelsWithoutTheirSecrets) {
  const Labels labels = hear("grafana-oncall", json::parse(R"({"title": "a", "state": "alerting",
      "team": "web", "tier": 1, "token": "hunter2", "DB_Password": "hunter2", "auth": "hunter2",
      "dsn": "mysql://ann:hunter2@db", "hook": "https://a.test/?api_key=hunter2"})"))
                            .labels;
  EXPECT_THAT(json(joined_labels(labels)).dump(), Not(HasSubstr("hunter2")));
  EXPECT_EQ(label_value(labels, "team"), "web");
  EXPECT_EQ(label_value(labels, "tier"), "1");
  EXPECT_EQ(label_value(labels, "dsn"), "mysql://db");
}

TEST(Monitors, ASampleHasATitleAndNoSecret) {
  for (const char* body :
       {R"({"check": {"name": "Shop"}, "Api-Key": ["hunter2"]})",
        R"({"name": "Shop", "hook": "https://a.test/?token=hunter2&b=1"})",
        R"({'name': 'Shop', 'password': 'a hunter2'})", "name=Shop&Token=hunter2",
        "<name>Shop</name><secret>hunter2</secret>", "Shop\nhttps://ann:hunter2@a.test",
        "Shop\nAuthorization: Bearer hunter2",
        R"({"name": "Shop", "a": "{\"token\": \"hunter2\"}"})"}) {
    const std::string sample = sample_of_body(body, {});
    EXPECT_THAT(sample, Not(HasSubstr("hunter2")));
    EXPECT_EQ(guess_title(sample), "Shop") << sample;
  }
}

}  // namespace
}  // namespace slack::alerts
