// Checks the laws of event_laws.h on valid samples in which some values are replaced.
#include <gtest/gtest.h>

#include "tests/slack/features/alerts/event_laws.h"
#include "tests/support/alert_samples.h"
#include "tests/support/property.h"

namespace slack::alerts {
namespace {

std::string awkward_text() {
  const auto piece = rc::gen::weightedOneOf<std::string>(
      {{1, rc::gen::arbitrary<std::string>()},
       {4, rc::gen::element<std::string>(
               "<!channel>", "<@U012AB3CD>", "|>", "&", "\n", " ", "https://a.test/", "${", "}",
               "${check.name}", "${tags.0}", ".", ",", ":", "*", "resolved",
               "Labels:\n - a = ", "Alerts Firing:\nLabels:\n - severity = ", "\nAnnotations:\n",
               "\nAlerts Resolved:\n", "7d", "99999999999h", "0s", "0001-01-01T00:00:00Z",
               "9999-12-31T23:59:59-23:59", "[[\"a\", 1]]", std::string(1023, '<') + "😀")}});
  std::string text;
  for (int left = *rc::gen::inRange(0, 4); left > 0; --left) text += *piece;
  return text;
}

nlohmann::json awkward_value(int depth = 2) {
  const int kind = *rc::gen::inRange(0, depth > 0 ? 8 : 6);
  if (kind == 0) return nlohmann::json::parse(*rc::gen::element("null", "true", "-1.5", "0", "1"));
  if (kind < 6) return awkward_text();
  nlohmann::json value = kind == 6 ? nlohmann::json::array() : nlohmann::json::object();
  for (int left = *rc::gen::inRange(0, 3); left > 0; --left) {
    (kind == 6 ? value.emplace_back() : value[awkward_text()]) = awkward_value(depth - 1);
  }
  return value;
}

// Returns the text of a sample with up to three values replaced, at any depth.
std::string mutated_sample(const std::string& name) {
  nlohmann::json sample = tests::changed_sample(name);
  for (int left = *rc::gen::inRange(1, 4); left > 0; --left) {
    nlohmann::json* place = &sample;
    while (place->is_structured() && !place->empty()) {
      const auto count = static_cast<std::ptrdiff_t>(place->size());
      place = &*std::next(place->begin(), *rc::gen::inRange<std::ptrdiff_t>(0, count));
      if (*rc::gen::inRange(0, 4) == 0) break;
    }
    *place = awkward_value();
  }
  return json_text(sample);
}

// At their default size, RapidCheck's first cases draw only the lowest values of a range.
template <class Check>
std::string first_broken_law(int cases, Check check) {
  return tests::counterexample(cases, [&] {
    const std::string broken = *rc::gen::resize(rc::kNominalSize, rc::gen::exec(check));
    RC_ASSERT(broken == "");
  });
}

TEST(EventProperty, AnyBodyGivesAnErrorOrAnEventWhoseTextStaysText) {
  const auto check = [] {
    return tests::broken_body_law(mutated_sample(
        *rc::gen::element("generic", "uptime-kuma", "zabbix", "sentry-issue-alert",
                          "sentry-metric-alert", "cloudwatch", "pagerduty",
                          "pagerduty-alertmanager", "opsgenie-alertmanager", "opsgenie-group")));
  };
  EXPECT_EQ(first_broken_law(400, check), "");
}

TEST(EventProperty, ABodyWithDamagedBytesIsRefusedOrRead) {
  const auto check = [] {
    std::string body = tests::alert_sample(*rc::gen::element("generic", "surrogates", "zabbix"));
    body.replace(*rc::gen::inRange<std::size_t>(0, body.size()), *rc::gen::element(0U, 1U, 999U),
                 *rc::gen::element<std::string>("\\", "\\u", "\"", "\xFF", "", std::string(1, 0)));
    return tests::broken_body_law(body);
  };
  EXPECT_EQ(first_broken_law(400, check), "");
}

TEST(EventProperty, AnyMappingIsRefusedWithAPathOrWorks) {
  const auto check = [] {
    const nlohmann::json body{{"check", {{"id", awkward_value()}, {"name", awkward_value()}}},
                              {"tags", awkward_value()},
                              {"at", awkward_text()}};
    return tests::broken_mapping_law(mutated_sample("mapping"),
                                     parse_event_body(json_text(body)).value());
  };
  EXPECT_EQ(first_broken_law(400, check), "");
}

TEST(EventProperty, AnyHeartbeatOrWindowIsRefusedWithAPathOrIsWithinItsLimits) {
  const auto check = [] {
    return tests::broken_heartbeat_law(mutated_sample("heartbeat")) +
           tests::broken_window_law(
               mutated_sample(*rc::gen::element("window", "window-of-services")));
  };
  EXPECT_EQ(first_broken_law(600, check), "");
}

TEST(EventProperty, ADamagedBodyOrMessageIsReadOrSampled) {
  const auto check = [] {
    const bool is_mail = *rc::gen::arbitrary<bool>();
    std::string body = is_mail ? "From: a@b.test\nSubject: =?utf-8?q?Gr=C3=BC?=\nContent-Type: "
                                 "text/html\n\n<p>a &amp; b</p>"
                               : *rc::gen::element<std::string>(
                                     R"([{"org": {"id": 1}, "title": "[Warn on {a:b}] c"}])",
                                     "monitorID=4&alertType=1&x=s3cr3t", R"({"a": "s3cr3t"})");
    body.replace(*rc::gen::inRange<std::size_t>(0, body.size()), *rc::gen::element(0U, 1U, 999U),
                 awkward_text());
    return tests::broken_delivery_law(is_mail ? "email" : "generic", body);
  };
  EXPECT_EQ(first_broken_law(300, check), "");
}

}  // namespace
}  // namespace slack::alerts
