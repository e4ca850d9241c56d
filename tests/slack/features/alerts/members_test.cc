// Alertmanager's groups in the formats of PagerDuty and Opsgenie.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "slack/features/alerts/formats/pager_formats.h"
#include "tests/support/alert_samples.h"
#include "tests/support/property.h"

namespace slack::alerts {
namespace {

std::string member_text(const std::string& severity, int host = 0, int value = 0) {
  return "Labels:\n - host = " + std::to_string(host) + "\n - severity = " + severity +
         "\nAnnotations:\n - value = " + std::to_string(value) + "\nSource: \n";
}

AlertEvent opsgenie_group(const std::string& description) {
  return read_opsgenie_alert({{"message", "Shop"}, {"description", description}}).value();
}

AlertEvent pagerduty_group(const nlohmann::json& firing) {
  nlohmann::json body = tests::changed_sample("pagerduty-alertmanager");
  body["payload"]["custom_details"]["firing"] = firing;
  return read_pagerduty_event(body).value();
}

TEST(GroupMembers, AreOnlyThoseThatFire) {
  const AlertEvent event = read_opsgenie_alert(tests::changed_sample("opsgenie-group")).value();
  EXPECT_THAT(event.members, testing::ElementsAre(R"({"alertname":"Cert","severity":"warning"})",
                                                  R"({"alertname":"Slow","severity":"error"})"));
  EXPECT_EQ(event.severity, "error");
  const AlertEvent grafana = opsgenie_group("**Firing**\n\nValue: A=1\n" + member_text("info") +
                                            "\n**Resolved**\n\n" + member_text("critical"));
  EXPECT_EQ(grafana.members.size(), 1U);
  EXPECT_EQ(grafana.severity, "info");
}

TEST(GroupMembers, GiveAnOpsgenieAlertTheirHighestSeverity) {
  const auto severity = [](const char* first, const char* second) {
    return opsgenie_group("Alerts Firing:\n" + member_text(first) + member_text(second)).severity;
  };
  EXPECT_EQ(severity("warning", "critical"), "critical");
  EXPECT_EQ(severity("info", "warning"), "warning");
  EXPECT_EQ(severity("warning", "DOWN"), "DOWN");
  EXPECT_EQ(severity("warning", ""), "");
  EXPECT_EQ(severity("", "error"), "error");
  const auto chosen = tests::changed_sample("opsgenie-group", R"({"priority": "P5"})");
  EXPECT_EQ(read_opsgenie_alert(chosen).value().severity, "P5");
}

TEST(GroupMembers, DependOnlyOnTheSetOfLabelsAndNoCutAddsOne) {
  const auto check = [] {
    const auto hosts = *rc::gen::container<std::vector<int>>(5, rc::gen::inRange(0, 50));
    std::string text;
    std::string reversed;
    nlohmann::json objects;
    for (const int host : hosts) {
      text += member_text("error", host, *rc::gen::arbitrary<int>());
      reversed.insert(0, member_text("error", host, *rc::gen::arbitrary<int>()));
      objects.push_back({{"labels", {{"host", host}, {"severity", "error"}}}});
    }
    const std::vector<std::string> members = pagerduty_group(text).members;
    RC_ASSERT(members.size() == std::set(hosts.begin(), hosts.end()).size());
    RC_ASSERT(pagerduty_group(objects).members == members);
    RC_ASSERT(opsgenie_group("Alerts Firing:\n" + reversed).members == members);
    text.resize(*rc::gen::inRange<std::size_t>(0, text.size()));
    RC_ASSERT(std::ranges::includes(members, pagerduty_group(text).members));
  };
  EXPECT_EQ(tests::counterexample(100, check), "");
}

}  // namespace
}  // namespace slack::alerts
