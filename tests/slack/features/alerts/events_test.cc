// The bodies of events, and the mappings that read them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/features/alerts/formats/monitors.h"
#include "tests/slack/features/alerts/event_laws.h"
#include "tests/support/alert_samples.h"

namespace slack::alerts {
namespace {

using testing::HasSubstr;
using testing::StartsWith;
using tests::changed_sample;

crdt::Result<AlertEvent> mapped_event(const Mapping& mapping, std::string_view body) {
  const auto parsed = parse_event_body(body);
  if (!parsed) return parsed.error();
  return apply_mapping(mapping, *parsed);
}

crdt::Result<AlertEvent> mapped_event(std::string_view mapping, std::string_view body) {
  return mapped_event(parse_input(mapping, read_mapping).value(), body);
}

crdt::Result<AlertEvent> generic_event(std::string_view body) {
  return mapped_event(monitors().find("generic")->second.mapping, body);
}

template <class Value>
std::string refusal_of_event(const crdt::Result<Value>& result) {
  return result ? "accepted" : result.error().message;
}

TEST(EventBody, IsReadAsPeopleAndScriptsWriteIt) {
  const std::string plain = R"({"title": "Full", "status": "resolved", "labels": {"team": "db"}})";
  std::string utf16 = "\xFF\xFE";
  for (const char c : plain) utf16.append({c, '\0'});
  for (const std::string& body : std::vector<std::string>{
           "\xEF\xBB\xBF" + plain + "\r\n", utf16,
           R"({"Title": " Full ", "STATUS ": "Resolved", "Labels": ["team:db"]})",
           R"({"title": "Full", "status": "resolved", "labels": " team = db,"})",
           R"({"title": "Full", "status": "resolved", "labels": "{\"team\": \"db\"}"})",
           R"({"title": "Full", "status": "resolved", "labels": [{"key": "team", "value": "db"}]})",
           R"({"title": "Full", "status": "resolved", "labels": [["team", "db"]], "key": null})"}) {
    SCOPED_TRACE(body);
    const AlertEvent event = generic_event(body).value();
    EXPECT_EQ(event.action, EventAction::kResolve);
    EXPECT_EQ(event.labels, (Labels{{"team", "db"}}));
    EXPECT_EQ(event.key, generic_event(plain)->key);
  }
}

TEST(EventBody, KeepsTheAlertIfItsTextIsBroken) {
  EXPECT_EQ(generic_event("{\"title\": \"Gr\xFC\xDF\"}").value().title, R"(Gr\xFC\xDF)");
  EXPECT_EQ(generic_event(tests::alert_sample("surrogates")).value().title,
            "😀 \uFFFD \\ud83d \uFFFD");
  EXPECT_EQ(mapped_event(R"({"title": "${a.b}"})", R"({"a": "{\"b\": \"\\ud83d\"}"})")->title,
            "\uFFFD");
}

TEST(EventBody, AnErrorNamesItsCause) {
  std::string many = R"({"a": [0)";
  for (std::size_t i = 0; i < kEventValuesMax; ++i) many += ",0";
  const std::pair<std::string, std::string> cases[] = {
      {" \r\n", "the body is empty"},
      {R"([{"title": "a"}])", "expected one JSON object"},
      {"{\n\"title\": 'a'}", "line 2"},
      {"title=a", "line 1"},
      {std::string(200, '['), "nested more than 128"},
      {many + "]}", "more than 50000 JSON values"},
      {R"({"summary": "a"})", "title: is missing"},
      {R"({"status": "resolved"})", "title: is missing"},
      {R"({"status": "0"})", "title: is missing"}};
  for (const auto& [body, cause] : cases) {
    EXPECT_THAT(refusal_of_event(generic_event(body)), HasSubstr(cause));
  }
}

TEST(EventBody, WithoutAKeyTheTitleAndTheLabelsMakeOne) {
  const auto key = [](const char* body) { return generic_event(body).value().key; };
  const std::string first = key(R"({"title": "a", "labels": {"host": "1"}})");
  EXPECT_EQ(first, key(R"({"title": "a", "labels": {"host": 1, "severity": "low"}, "url": "b"})"));
  EXPECT_NE(first, key(R"({"title": "a", "labels": {"host": "2"}})"));
  EXPECT_NE(first, key(R"({"title": "b", "labels": {"host": "1"}})"));
}

TEST(EventBody, HasAtMostAHundredLabelsOfAKilobyte) {
  nlohmann::json body{{"title", "a"}};
  for (int i = 100; i <= 200; ++i) body["labels"][std::to_string(i)] = std::string(1025, 'v');
  const Labels labels = limited_labels(generic_event(body.dump()).value().labels);
  EXPECT_EQ(labels.size(), 100U);
  EXPECT_EQ(label_value(labels, "199"), std::string(1024, 'v'));
}

TEST(EventBody, HasAtMostAHundredFurtherValuesWhichDisplaceNoName) {
  nlohmann::json body{{"title", "a"}};
  for (int i = 0; i < 300; ++i) body["labels"].push_back("scope:" + std::to_string(i));
  body["labels"].push_back("team:db");
  const Labels labels = limited_labels(generic_event(body.dump()).value().labels);
  EXPECT_EQ(labels.count("scope"), 101U);
  EXPECT_EQ(label_value(labels, "team"), "db");
}

TEST(EventBody, WithoutAKeyIsIdentifiedByAllValuesOfATagInAnyOrder) {
  const auto key = [](const std::string& tags) {
    return generic_event(R"({"title": "a", "labels": ")" + tags + R"("})").value().key;
  };
  EXPECT_EQ(key("disk:a, disk:b"), key("disk:b, disk:a"));
  EXPECT_NE(key("disk:a, disk:b"), key("disk:a, disk:c"));
}

TEST(EventBody, WithoutAKeyIsNotIdentifiedByAList) {
  EXPECT_EQ(generic_event(R"({"title": "a", "labels": {"hosts": ["a", "b"]}})").value().key,
            generic_event(R"({"title": "a", "labels": {"hosts": []}})").value().key);
}

TEST(EventMapping, AScriptCanNameItsRunbook) {
  const nlohmann::json body{{"title", "a"}, {"runbook_url", "https://wiki.example.com/a"}};
  const Alert alert =
      alert_of(apply_mapping(monitors().at("generic").mapping, body).value(), "generic");
  ASSERT_EQ(alert.links.size(), 1U);
  EXPECT_EQ(alert.links[0].label, "Runbook");
  EXPECT_EQ(alert.links[0].url, "https://wiki.example.com/a");
}

TEST(EventMapping, ATagDoesNotAddToAMappedLabel) {
  const auto event =
      mapped_event(R"({"title": "a", "labels": {"host": "${name}"}, "labels_from": "${tags}"})",
                   R"({"name": "prod-1", "tags": "host:staging-3"})");
  EXPECT_EQ(event.value().labels, (Labels{{"host", "prod-1"}}));
}

TEST(EventMapping, AStoredOneLosesOnlyTheStatusThatIsNotUnderstood) {
  const auto mapping = parse_stored(
      R"({"title": "a", "status": {"from": "${s}", "map": {"UP": "resolved", "ACK": "seen"}}})",
      read_mapping);
  EXPECT_EQ(mapped_event(mapping.value(), R"({"s": "UP"})").value().action, EventAction::kResolve);
}

TEST(EventMapping, FollowsPathsAndTakesTheFirstCompleteTemplate) {
  const std::string body = R"({"a": {"b": [0, {"c": "deep"}]}, "x.y": {"z": true}, "blank": " ",
      "json": "{\"in\": [\"side\"]}", "Name": "upper", "name": "lower", "loop": "${name}",
      "numbers": [1.0, 1.5, "1.0"]})";
  const std::pair<std::string, std::string> cases[] = {
      {R"("${ a.b.1.c } ${a.b.0}")", "deep 0"},
      {R"("${x.y.z}")", "true"},
      {R"("${numbers.0} ${numbers.1} ${numbers.2}")", "1 1.5 1.0"},
      {R"("${json.in.0}")", "side"},
      {R"("${Name} ${name}")", "upper lower"},
      {R"("${loop} costs $5")", "${name} costs $5"},
      {R"(["${name} ${a.b.2}", "${blank}", "${a.b.-1}", "other"])", "other"},
      {R"({"from": "${Name}", "map": {" UPPER": "a", "*": "b"}})", "a"},
      {R"({"from": "${absent}", "map": {"upper": "a", "*": "b"}})", "b"},
      {R"({"from": "${name}", "map": {"upper": "a"}})", "lower"}};
  for (const auto& [field, title] : cases) {
    EXPECT_EQ(mapped_event(R"({"title": )" + field + '}', body).value().title, title);
  }
}

TEST(PagerDutyEvent, GivesItsDetailsAsLabels) {
  const AlertEvent event = read_pagerduty_event(changed_sample("pagerduty")).value();
  EXPECT_EQ(std::tie(event.key, event.title, event.severity, event.url, event.description),
            std::tuple("disk/db-1", "Disk is full", "warning", "https://runbooks.example.com/disk",
                       R"({"mounts":["/","/var"]})"));
  EXPECT_EQ(event.labels, (Labels{{"class", "disk"},
                                  {"component", "postgres"},
                                  {"free", "1%"},
                                  {"group", "prod"},
                                  {"source", "db-1"}}));
}

TEST(PagerDutyEvent, FromAlertmanagerHasTheSharedLabelsAndTheHighestSeverity) {
  const AlertEvent one = read_pagerduty_event(changed_sample("pagerduty-alertmanager")).value();
  EXPECT_EQ(std::tie(one.severity, one.description), std::tuple("critical", "Checkout fails"));
  EXPECT_EQ(label_value(one.labels, "service"), "checkout");
  const nlohmann::json text =
      "Labels:\n - team = db\n - severity = warning\nAnnotations:\n - summary = a\nSource: \n"
      "Labels:\n - team = db\n - severity = critical\nAnnotations:\n - summary = b\nSource: \n";
  const auto objects = nlohmann::json::parse(R"([{"labels": {"team": "db", "severity": "warning"}},
      {"labels": {"team": "db", "severity": "critical"}, "annotations": {"summary": "b"}}])");
  for (const nlohmann::json& firing : {text, objects}) {
    nlohmann::json body = changed_sample("pagerduty-alertmanager");
    body["payload"]["custom_details"]["firing"] = firing;
    const AlertEvent event = read_pagerduty_event(body).value();
    EXPECT_EQ(event.labels, (Labels{{"source", "Alertmanager"}, {"team", "db"}}));
    EXPECT_EQ(std::tie(event.severity, event.description), std::tuple("critical", ""));
    body["payload"]["severity"] = "info";
    EXPECT_EQ(read_pagerduty_event(body)->severity, "info");
  }
}

TEST(PagerDutyEvent, AnErrorNamesItsCause) {
  const std::pair<const char*, const char*> cases[] = {
      {R"({"event_action": "close"})", "$.event_action: expected"},
      {R"({"event_action": null, "event_type": "trigger"})", "Events API v1"},
      {R"({"payload": {"summary": " "}})", "$.payload.summary: is missing"},
      {R"({"payload": "Disk is full"})", "$.payload.summary: is missing"},
      {R"({"event_action": "resolve", "dedup_key": null})", "$.dedup_key: is missing"}};
  for (const auto& [change, cause] : cases) {
    EXPECT_THAT(refusal_of_event(read_pagerduty_event(changed_sample("pagerduty", change))),
                HasSubstr(cause));
  }
}

TEST(OpsgenieAlert, TakesItsSeverityFromThePriorityOrElseALabel) {
  const auto severity = [](const char* change) {
    const auto event = read_opsgenie_alert(changed_sample("opsgenie-alertmanager", change));
    return std::string(label_value(alert_of(event.value(), "opsgenie").labels, "severity"));
  };
  EXPECT_EQ(severity("{}"), "critical");
  EXPECT_EQ(severity(R"({"priority": "P4"})"), "P4");
  EXPECT_EQ(severity(R"({"details": null, "description": null})"), "");
  EXPECT_THAT(refusal_of_event(read_opsgenie_alert({{"alias", "a"}})), StartsWith("$.message"));
  const nlohmann::json body = nlohmann::json::parse(
      R"({"message": "a", "tags": ["prod", "team:db"], "entity": "db-1", "source": "cron"})");
  EXPECT_EQ(read_opsgenie_alert(body).value().labels,
            (Labels{{"entity", "db-1"}, {"prod", "true"}, {"source", "cron"}, {"team", "db"}}));
}

}  // namespace
}  // namespace slack::alerts
