// The pages of alerts across an upgrade: running ones go on, and ended ones wake nobody.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

#include "tests/cluster/persona/driver.h"
#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

using nlohmann::json;

// Each alert pages the policy of its name, whose first step is the person of that name.
constexpr const char* kAlertNames[]{"running", "keyed", "unanswered", "answered",
                                    "closed",  "held",  "fallback"};

struct UpgradeAlerts : UpgradeByRoute {
  static std::string person(std::string name) {
    std::ranges::transform(name, name.begin(), [](char c) { return std::toupper(c); });
    return 'U' + name;
  }

  void configure() {
    json file;
    for (const std::string name : kAlertNames) {
      slack->with([&](auto& fake) {
        fake.users().add({person(name), name});
        fake.users().add({person(name) + '2', name + " 2"});
      });
      const auto step = [](const std::string& user, const char* wait) {
        return json{{"notify", {{{"person", user}}}}, {"wait", wait}};
      };
      json& steps = file["policies"][name]["steps"];
      steps.push_back(step(person(name), name == "unanswered" ? "1s" : "25s"));
      if (name != "unanswered") steps.push_back(step(person(name) + '2', "1h"));
      file["alerts"]["rules"].push_back({{"match", {{"alertname", name}}}, {"page", name}});
    }
    ASSERT_TRUE(cluster[1].admin().ask("POST", "/apply", file));
    await_convergence(cluster);
  }

  // Returns the path of its incident.
  std::string report(int peer, const std::string& name, const char* status = "firing") {
    const json alert{{"status", status},
                     {"labels", {{"alertname", name}, {"severity", "critical"}}},
                     {"startsAt", "2026-01-01T00:00:00Z"}};
    const json answer =
        name == "keyed"
            ? api(peer, "POST", "/alerts/generic", {{"title", name}, {"status", status}})
            : api(peer, "POST", "/alerts/alertmanager", {{"groupKey", name}, {"alerts", {alert}}});
    return "/incidents/" + answer.value("incident", "");
  }

  // The number of direct messages, by person. That of an ended page has lost its buttons. The list
  // of stale alerts is left out: it is no page, and is sent only by day.
  [[nodiscard]] std::map<std::string, std::size_t> messages() const {
    std::map<std::string, std::size_t> counts;
    slack->with([&](auto& fake) {
      for (const std::string name : kAlertNames) {
        for (const std::string& user : {person(name), person(name) + '2'}) {
          for (const auto& message : fake.direct_messages(user)) {
            if (!message.text.contains("1 stale alert to review")) ++counts[user];
          }
        }
      }
    });
    return counts;
  }

  void await_message(const std::string& user) {
    ASSERT_TRUE(poll_until([&] { return messages().contains(user); })) << user << logs_of(cluster);
  }

  [[nodiscard]] std::map<std::string, std::string> attentions() const {
    std::map<std::string, std::string> found;
    const json listed = api(1, "GET", "/alerts");
    for (const json& alert : listed.at("alerts")) {
      const json& attention = alert.at("attention");
      const json& shown = attention.is_null() ? alert.at("silence").at("reason") : attention;
      found[alert.at("title")] += shown.get<std::string>();
    }
    return found;
  }
};

// Release 0.3.0 pages for alerts, but keeps no record of each.
TEST_P(UpgradeAlerts, NoStepIsLostAndNoEndedPageWakesAnyone) {
  if (released_number() != 3) GTEST_SKIP() << "this release stores no such pages";
  await_convergence(cluster);
  configure();
  const json window =
      api(1, "POST", "/maintenance", {{"match", {{"alertname", "held"}}}, {"duration", "1h"}});
  std::map<std::string, std::string> incidents;
  for (const char* name : {"held", "unanswered", "answered", "closed", "running", "keyed"})
    incidents[name] = report(1, name);
  for (const char* name : {"answered", "closed", "running", "keyed"}) await_message(person(name));
  api(1, "POST", incidents["answered"] + "/commands", {{"text", "ack"}});
  api(1, "POST", incidents["closed"] + "/commands", {{"text", "resolve"}});
  ASSERT_TRUE(poll_until(
      [&] { return api(1, "GET", incidents["unanswered"])["pages"][0]["state"] == "unanswered"; }));

  upgrade_cluster(GetParam());
  const json safeguards{
      {"repeat_after", "1s"}, {"mute_after_resolve", "1s"}, {"fallback", "fallback"}};
  ASSERT_TRUE(cluster[1].admin().ask("POST", "/apply", {{"safeguards", safeguards}}));
  for (const char* name : {"unanswered", "answered", "closed", "running"}) report(2, name);
  api(2, "DELETE", "/maintenance/" + window.value("id", ""));
  for (const char* user : {"UHELD", "URUNNING2", "UKEYED2"}) await_message(user);
  ASSERT_TRUE(poll_until([&] { return messages().contains("UHELD2"); }, std::chrono::seconds(60)));

  std::map<std::string, std::size_t> expected{{"URUNNING2", 1}, {"UKEYED2", 1}, {"UHELD2", 1}};
  for (const char* name : kAlertNames) expected[person(name)] = 1;
  expected.erase(person("fallback"));
  EXPECT_EQ(messages(), expected);
  EXPECT_EQ(attentions(), (std::map<std::string, std::string>{{"running", "escalating"},
                                                              {"keyed", "escalating"},
                                                              {"held", "escalating"},
                                                              {"answered", "acknowledged"},
                                                              {"unanswered", "stale"},
                                                              {"closed", "stale"}}));
  report(3, "keyed", "resolved");
  EXPECT_TRUE(poll_until([&] { return !attentions().contains("keyed"); }));
}

// Release 0.6.0 lets an acknowledgement outlast flapping, and has no default fallback.
TEST_P(UpgradeAlerts, AnswersKeepHoldingAndNoPageIsLostWhileTheRulesDiffer) {
  if (released_number() != 6) GTEST_SKIP() << "this release has other rules";
  await_convergence(cluster);
  configure();
  ASSERT_TRUE(cluster[1].admin().ask("POST", "/apply",
                                     {{"people", {{"UFALLBACK", {{"operator", true}}}}}}));
  const auto answer = [&](const std::string& name, const char* text) {
    const json listed = api(1, "GET", "/alerts");
    for (const json& alert : listed.at("alerts")) {
      if (alert.at("title") == name)
        api(1, "POST", "/alerts/" + alert.value("id", "") + "/commands", {{"text", text}});
    }
  };
  const auto flap = [&](int peer) {
    report(peer, "keyed", "resolved");
    report(peer, "keyed");
  };
  for (const char* name : {"unanswered", "answered", "held", "keyed"}) report(1, name);
  for (const char* name : {"answered", "held", "keyed"}) await_message(person(name));
  answer("answered", "ack");
  answer("held", "snooze 1h");
  for (const std::size_t count : {2, 3}) {
    flap(1);
    ASSERT_TRUE(poll_until([&] { return messages()["UKEYED"] == count; }));
  }
  answer("keyed", "ack");
  flap(1);
  const std::map<std::string, std::string> silent{{"answered", "acknowledged"},
                                                  {"held", "muted"},
                                                  {"keyed", "acknowledged"},
                                                  {"unanswered", "unattended"}};
  ASSERT_TRUE(poll_until([&] { return attentions() == silent; })) << json(attentions());
  await_convergence(cluster);
  std::map<std::string, std::size_t> expected = messages();

  // One alert reaches the first upgraded peer, and another the last released one.
  upgrade_cluster(GetParam(), [&](int peer) {
    if (peer == 1) report(1, "running");
    if (peer == 2) report(3, "closed");
  });
  const auto has_both_steps = [&] {
    const auto now = messages();
    return now.contains("URUNNING2") && now.contains("UCLOSED2");
  };
  ASSERT_TRUE(poll_until(has_both_steps, std::chrono::seconds(60))) << logs_of(cluster);
  std::map<std::string, std::size_t> received = messages();
  for (const char* user : {"URUNNING", "URUNNING2", "UCLOSED", "UCLOSED2"})
    EXPECT_EQ(received.erase(user), 1U) << user;
  EXPECT_EQ(received, expected);
  const auto after = attentions();
  EXPECT_TRUE(std::ranges::includes(after, silent)) << json(after);
  flap(2);
  EXPECT_TRUE(poll_until([&] { return messages()["UKEYED"] > expected["UKEYED"]; }));
}

INSTANTIATE_TEST_SUITE_P(Rolling, UpgradeAlerts, testing::Values(UpgradeRoute::kRolling));
INSTANTIATE_TEST_SUITE_P(Direct, UpgradeAlerts, direct_routes());

}  // namespace
}  // namespace tests
