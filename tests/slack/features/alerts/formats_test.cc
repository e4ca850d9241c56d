// The body of a delivery, the rules, and the texts made from alerts.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/markup/markup.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/alert/model/rules.h"
#include "slack/domain/alert/model/wording.h"
#include "slack/domain/incident/render/narrate.h"
#include "slack/features.h"
#include "slack/features/alerts/formats/payload.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::alerts {
namespace {

std::string body_with(const std::string& alert) {
  return R"({"groupKey": "g", "alerts": [)" + alert + "]}";
}

TEST(AlertPayload, ReadsEverySpellingOfOneTimeAsTheSameFiring) {
  for (const std::string time :
       {"2026-03-01T14:05:09.25Z", "2026-03-01t14:05:09.250999999z", "2026-03-01 16:05:09.25+02:00",
        " 2026-03-01T10:35:09.250-03:30"}) {
    const auto payload = parse_payload(
        "\xEF\xBB\xBF" + body_with(R"({"fingerprint": "FF", "startsAt": ")" + time + "\"}"));
    ASSERT_TRUE(payload) << time;
    EXPECT_EQ(payload->alerts.at(0).id.text(), "00000000000000ff-1772373909250");
  }
}

TEST(AlertPayload, NamesTheCauseOfAnError) {
  const std::pair<std::string, std::string> cases[] = {
      {"[]", "$: expected Alertmanager's or Grafana's format"},
      {R"({"groupKey": "g"})", R"(with an "alerts" array)"},
      {R"({"alerts": []})", "$.groupKey"},
      {R"({"status": "ok", "alerts": []})", "$.status"},
      {body_with("1"), "$.alerts[0]: expected an object"},
      {body_with(R"({"labels": []})"), "$.alerts[0].labels"},
      {body_with(R"({"startsAt": "2026-03-01T14:05:09"})"), "$.alerts[0].startsAt"},
      {body_with("{},"), "line 1"}};
  for (const auto& [body, cause] : cases) {
    const auto payload = parse_payload(body);
    ASSERT_FALSE(payload) << body;
    EXPECT_THAT(payload.error().message, testing::HasSubstr(cause));
  }
}

TEST(AlertRules, TheFirstRuleWhoseLabelsAllMatchApplies) {
  const Rules rules = parse_input(R"({"rules": [
      {"match": {"env": ["dev", "Test-*"], "team": "*"}, "playbook": "a"},
      {"match": {"alertname": "*disk*full", "team": ""}, "playbook": "b"}]})",
                                  read_rules)
                          .value();
  const std::pair<Labels, std::string> cases[] = {{{{"Env", "TEST-1"}, {"team", "db"}}, "a"},
                                                  {{{"env", "dev"}}, ""},
                                                  {{{"env", "devel"}, {"team", "db"}}, ""},
                                                  {{{"alertname", "NodeDiskAlmostFull"}}, "b"},
                                                  {{{"alertname", "DiskFull"}, {"team", "db"}}, ""},
                                                  {{{"alertname", "DiskFullSoon"}}, ""}};
  for (const auto& [labels, playbook] : cases) EXPECT_EQ(rules.rule_for(labels).playbook, playbook);
}

TEST(AlertRules, MapCommonLabelsToTheConfiguredSeverities) {
  const auto name_for = [](const Settings& settings, const std::string& label) {
    const Severity* severity = severity_for(settings, {}, {{"severity", label}});
    return severity == nullptr ? "" : severity->name;
  };
  const Settings two{.severities = {{"big", "Major"}, {"small", "Low"}}};
  EXPECT_EQ(name_for(Settings::standard(), "Critical"), "1");
  EXPECT_EQ(name_for(Settings::standard(), "sev2"), "2");
  EXPECT_EQ(name_for(Settings::standard(), "warning"), "3");
  EXPECT_EQ(name_for(Settings::standard(), "purple"), "");
  EXPECT_EQ(name_for(two, "major"), "big");
  EXPECT_EQ(name_for(two, "info"), "small");
}

TEST(AlertRules, AnErrorStartsWithThePathOfItsValue) {
  const std::pair<std::string, std::string> cases[] = {
      {R"({"rule": []})", "$.rule: unknown key"},
      {R"({"rules": [{}, null]})", "$.rules[1]: expected an object"},
      {R"({"rules": [{"match": {"a": []}}]})", "$.rules[0].match.a: "},
      {R"({"rules": [{"match": {"a": null}}]})", "$.rules[0].match.a: "},
      {R"({"rules": [{"lead": "@ann"}]})", "$.rules[0].lead: "},
      {R"({"rules": [{"roles": {"a/b": "U1"}}]})", "$.rules[0].roles.a/b: "},
      {R"({"rules": [{"private": true, "lead": "S1"}]})", "$.rules[0].private: nobody"},
      {R"({"rules": [{"workspace": "acme"}]})", "$.rules[0].workspace: "},
      {R"({"storm": {"minutes": 0}})", "$.storm.minutes: "}};
  for (const auto& [json, start] : cases) {
    const auto checked = app_hooks().validate(slack::kRulesKey, json);
    ASSERT_FALSE(checked) << json;
    EXPECT_THAT(checked.error().message, testing::StartsWith(start));
  }
}

TEST(AlertWording, LinksOnlyToWebAddresses) {
  const Alert alert{.id = {},
                    .links = {{"A", "javascript:alert(1)"},
                              {"B", "https://a.test/?q=a b|c>&d"},
                              {"C", "https://a.test/" + std::string(2000, 'a')}}};
  EXPECT_THAT(alert_text(alert),
              testing::EndsWith("UTC\n<https://a.test/?q=a%20b%7cc%3e&amp;d|B>"));
}

RC_GTEST_PROP(AlertWording, AnyTextStaysTextAndFitsInASentence, ()) {
  const auto piece = rc::gen::oneOf(
      rc::gen::arbitrary<std::string>(),
      rc::gen::element<std::string>("<!channel>", "<@U012AB3CD>", "@U012AB3CD", "\n", "&", "|>",
                                    "https://a.test/", std::string(700, '<')));
  const auto text = [&] {
    std::string joined;
    for (const auto& part : *rc::gen::container<std::vector<std::string>>(4, piece)) joined += part;
    return joined;
  };
  const nlohmann::json item{{"startsAt", "2026-03-01T14:05:09Z"},
                            {"generatorURL", "https://" + text()},
                            {"labels", {{"alertname", text()}, {text(), text()}}},
                            {"annotations", {{"summary", text()}, {"description", text()}}}};
  const Alert alert = parse_payload(body_with(json_text(item))).value().alerts.at(0);
  const Activity activity{.events = {{.type = EventType::kAlertFired, .after = alert_text(alert)}}};
  const std::string sentence = Narrator{Settings::standard()}.deeds(activity).at(0);
  RC_ASSERT(utf8_length(sentence) <= 2400U);
  for (const std::string& markup : {sentence, group_title({{"a", text()}}, std::array{&alert})}) {
    RC_ASSERT(to_markup(markup) == markup);
    for (const char* mention : {"<!", "<@", "<#"}) RC_ASSERT(!markup.contains(mention));
  }
}

}  // namespace
}  // namespace slack::alerts
