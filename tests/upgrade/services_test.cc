// Services, people without Slack, the status page and the state of each alert survive an upgrade.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <tuple>

#include "tests/support/webhook_phone.h"
#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

using nlohmann::json;

constexpr const char* kCompanyFile = R"({
  "people": {"ann": {"name": "Ann Lee", "contacts": [{"webhook": true}]},
             "bob": {"name": "Bob Ray", "contacts": [{"webhook": true}]}},
  "policies": {"slow": {"steps": [{"notify": [{"person": "ann"}], "wait": "1h"},
                                  {"notify": [{"person": "bob"}], "wait": "1h"}]},
               "fast": {"steps": [{"notify": [{"person": "ann"}], "wait": "20s"},
                                  {"notify": [{"person": "bob"}], "wait": "1h"}]}},
  "services": {"shop": {"policy": "slow"}, "search": {"policy": "fast"}},
  "alerts": {"rules": [{"service": {"label": "team"}}]},
  "status_page": {"title": "Shop", "url": "https://status.test", "components": {"api": "API"}}})";

// The text is the alerts' severity. A critical alert has an incident, and another does not.
struct UpgradeServices : Upgrade,
                         testing::WithParamInterface<std::tuple<UpgradeRoute, std::string>> {
  static UpgradeRoute route() { return std::get<0>(GetParam()); }
  static std::string severity() { return std::get<1>(GetParam()); }

  void SetUp() override {
    if (released_number() < 4) GTEST_SKIP() << "this release has no services";
    await_convergence(cluster);
    for (const int peer : kThreePeers) {
      ASSERT_TRUE(cluster[peer].stop());
      const std::string listen = node::cli::loopback_address(status_ports[peer - 1]);
      cluster[peer]
          .merge_settings(
              {{"paging", {{"webhook", {{"url", phone.url()}}}}}, {"status", {{"listen", listen}}}})
          .value();
      cluster[peer].start().value();
    }
    await_convergence(cluster);
    cluster[1].admin().ask("POST", "/apply", json::parse(kCompanyFile)).value();
    api(1, "POST", "/status/incidents",
        {{"title", "Slow checkout"}, {"body", "On it"}, {"components", {{"api", "major_outage"}}}});
  }

  // Returns the page that Ann gets.
  json fire(const std::string& title, const std::string& service = "shop") {
    api(1, "POST", "/alerts/generic",
        {{"title", title}, {"severity", severity()}, {"labels", {{"team", service}}}});
    json page = phone.await("P-ann", title);
    await_convergence(cluster);
    return page;
  }

  [[nodiscard]] json alert(const std::string& title, int peer = 1) const {
    const json all = api(peer, "GET", "/alerts?state=all");
    for (const json& one : all.at("alerts")) {
      if (one.at("title") == title) return one;
    }
    throw std::runtime_error("there is no alert " + title);
  }

  void say(const std::string& title, const std::string& text) {
    const json found = alert(title);
    const bool is_for_incident = text == "resolve" && severity() == "critical";
    const std::string path = is_for_incident ? "/incidents/" + found.value("incident", "")
                                             : "/alerts/" + found.value("id", "");
    api(1, "POST", path + "/commands", {{"text", text}});
    await_convergence(cluster);
  }

  void answer_three_alerts() {
    for (const auto& [title, text] :
         {std::pair("acknowledged", "ack"), {"snoozed", "snooze 1h"}, {"closed", "resolve"}}) {
      fire(title);
      say(title, text);
    }
  }

  // What must be the same before and after the upgrade.
  [[nodiscard]] json stored_on(int peer) const {
    json all;
    for (const char* path : {"/configuration?section=people", "/configuration?section=services",
                             "/people/ann/contacts", "/status/incidents"})
      all[path] = api(peer, "GET", path);
    for (const char* title : {"acknowledged", "snoozed", "closed", "escalating"}) {
      const json found = alert(title, peer);
      for (const char* key : {"id", "service", "incident", "state", "attention", "attention_until"})
        all[title][key] = found.at(key);
    }
    // The upgrade from 0.4.0 gives it an end.
    if (released_number() == 4) all["acknowledged"].erase("attention_until");
    node::HttpClient reader("127.0.0.1", status_ports[peer - 1], Process::kPatience);
    all["public"] = json::parse(reader.call({"GET", "/api/v2/summary.json"}).value().body);
    return all;
  }

  // The number of messages about the alerts that someone has answered.
  [[nodiscard]] std::size_t pages_about_answered() const {
    std::size_t count = 0;
    for (const char* title : {"acknowledged", "snoozed", "closed"})
      count += phone.pages("P-ann", title).size() + phone.pages("P-bob", title).size();
    return count;
  }

  WebhookPhone phone;
  std::vector<std::uint16_t> status_ports = node::cli::free_loopback_ports(3).value();
};

TEST_P(UpgradeServices, AnswersHoldEscalationsGoOnAndTheStatusPageStays) {
  answer_three_alerts();
  const json unanswered = fire("escalating");
  fire("next step", "search");
  const std::size_t pages_before = pages_about_answered();
  const json before = stored_on(1);
  EXPECT_EQ(before["acknowledged"]["attention"], "acknowledged");
  EXPECT_EQ(before["snoozed"]["attention"], "muted");
  EXPECT_EQ(before["closed"]["state"], "closed");
  EXPECT_EQ(before["escalating"]["attention"], "escalating");
  EXPECT_THAT(before["public"].dump(), testing::HasSubstr("Slow checkout"));

  upgrade_cluster(route(), [&](int) {
    for (const int peer : kThreePeers) expect_only_new_keys(before, stored_on(peer));
  });
  phone.await("P-bob", "next step");
  EXPECT_EQ(pages_about_answered(), pages_before);

  EXPECT_EQ(call(3, WebhookPhone::acknowledgement_of(unanswered)).status, 200);
  EXPECT_EQ(alert("escalating", 3)["attention"], "acknowledged");
  say("snoozed", "snooze 1s");
  EXPECT_TRUE(poll_until([&] { return pages_about_answered() > pages_before; }));
}

using MixedServices = UpgradeServices;

TEST_P(MixedServices, EachReleaseTakesTheOthersLinksButOnlyNewOnesSignIn) {
  const auto invite = [&]() -> std::string {
    return api(1, "POST", "/people/ann/invitation", {{"link", true}}).at("url");
  };
  const auto signs_in = [&](const std::string& link) {
    const auto answer = call(1, {"POST", link.substr(link.find("/paging/"))});
    return answer.header("location").contains("#/link/user-");
  };
  const json from_old = fire("old");
  const std::string old_invitation = invite();
  upgrade(1);
  EXPECT_EQ(call(1, WebhookPhone::acknowledgement_of(from_old)).status, 200);
  EXPECT_EQ(alert("old")["attention"], "acknowledged");
  EXPECT_FALSE(signs_in(old_invitation));
  EXPECT_TRUE(signs_in(invite()));

  ASSERT_TRUE(cluster[2].stop() && cluster[3].stop());
  api(1, "POST", "/alerts/generic",
      {{"title", "new"}, {"severity", severity()}, {"labels", {{"team", "shop"}}}});
  const json from_new = phone.await("P-ann", "new");
  for (const int peer : {2, 3}) cluster[peer].start().value();
  await_convergence(cluster);
  EXPECT_EQ(call(3, WebhookPhone::acknowledgement_of(from_new)).status, 200);
  EXPECT_EQ(alert("new", 3)["attention"], "acknowledged");
}

TEST_P(UpgradeServices, AnswersByLinkUnroutedAlertsAndHistoriesStay) {
  answer_three_alerts();
  // A link also answers the earlier alerts that its message lists.
  call(1, WebhookPhone::acknowledgement_of(fire("by link")));
  fire("escalating");
  api(1, "POST", "/alerts/generic", {{"title", "unrouted"}, {"severity", "error"}});
  const json before = stored_on(1);
  EXPECT_EQ(before["escalating"]["attention"], "escalating");
  const std::size_t pages_before = pages_about_answered();
  upgrade_cluster(route());
  expect_only_new_keys(before, stored_on(1));
  EXPECT_EQ(pages_about_answered(), pages_before);
  EXPECT_EQ(alert("by link")["silence"]["reason"], "acknowledged");
  EXPECT_TRUE(alert("by link")["silence"]["until"].is_string());
  if (released_number() > 4) {
    EXPECT_EQ(alert("unrouted")["attention"], "unattended");
  } else {
    EXPECT_EQ(alert("unrouted")["silence"]["reason"], "stale");
  }
  const std::string id = alert("by link")["id"];
  EXPECT_EQ(api(1, "GET", "/alerts/" + id + "/history")["events"][0]["type"], "history.fired");
  EXPECT_EQ(api(1, "GET", "/firings?q=by+link")["firings"][0]["alert"]["id"], id);
}

auto with_severities(const auto& routes) {
  return testing::Combine(routes, testing::Values("error", "critical"));
}

INSTANTIATE_TEST_SUITE_P(Rolling, MixedServices,
                         with_severities(testing::Values(UpgradeRoute::kRolling)));
INSTANTIATE_TEST_SUITE_P(Rolling, UpgradeServices,
                         with_severities(testing::Values(UpgradeRoute::kRolling)));
INSTANTIATE_TEST_SUITE_P(Direct, UpgradeServices, with_severities(direct_routes()));

}  // namespace
}  // namespace tests
