// Data stored by the release stays intact and usable on every route of an upgrade.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <regex>
#include <string>

#include "tests/cluster/persona/driver.h"
#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

// A date keeps its instant. The text that stands in for it outside Slack may be reworded.
std::string without_date_labels(const std::string& reply) {
  return std::regex_replace(reply, std::regex(R"((<!date\^[^|]*)\|[^>]*)"), "$1");
}

using UpgradeData = UpgradeByRoute;

TEST_P(UpgradeData, KeepsTheTasksBoardsAndKeysOfTheRelease) {
  await_convergence(cluster);
  for (const char* text : {"add roll back <@U2>", "add renew the certificate", "done 1"})
    ASSERT_THAT(reply_on(cluster[1], "C1", text), testing::HasSubstr("#"));
  ASSERT_THAT(reply_on(cluster[1], "C2", "add call the vendor"), testing::HasSubstr("#1"));
  ASSERT_TRUE(cluster[1].admin().ask("PUT", "/config/k", {{"value", 1}}));
  const auto shows = [&](const std::string& text) {
    const auto messages = slack->messages("C2");
    return messages.size() == 1 && messages[0].pinned && messages[0].blocks.contains(text);
  };
  await(cluster, "the board", [&] { return shows("call the vendor"); });

  int unfinished = 2;
  upgrade_cluster(GetParam(), [&](int peer) {
    EXPECT_EQ(cluster[peer].admin().ask("GET", "/config/k").value().at("value"), 1);
    EXPECT_THAT(reply_on(cluster[peer], "C1", "list all"),
                testing::AllOf(testing::HasSubstr("roll back"), testing::HasSubstr("renew")));
    // An index that lacks the words of tasks must be rebuilt.
    nlohmann::json found;
    await(cluster, "the index", [&] {
      found = api(peer, "GET", "/incidents?q=certificate");
      return found["partial"] == false && !found["incidents"].empty();
    });
    ASSERT_EQ(found["incidents"].size(), 1U);
    EXPECT_EQ(found["incidents"][0]["id"], "T1/C1");
    await(cluster, "the tasks", [&] { return api(peer, "GET", "/tasks")["total"] == unfinished; });
    const std::string text = "step of peer " + std::to_string(peer);
    ASSERT_THAT(reply_on(cluster[peer], "C2", "add " + text), testing::HasSubstr(text));
    ++unfinished;
    await(cluster, "the same board to show " + text, [&] { return shows(text); });
  });
}

TEST_P(UpgradeData, KeepsTheIncidentsAlertsPersonasModelsAndSignInsOfTheRelease) {
  if (released_number() < 2) GTEST_SKIP() << "this release stores none of them";
  for (const int peer : kThreePeers) {
    ASSERT_TRUE(cluster[peer].stop());
    add_webhook(peer);
    cluster[peer].start().value();
  }
  await_convergence(cluster);
  for (const char* text :
       {"declare Checkout is down sev 1", "add roll back <@U2>", "note seen at noon"}) {
    ASSERT_THAT(reply_on(cluster[1], "C1", text), testing::HasSubstr("Undo"));
  }
  const node::HttpHeaders browser = sign_in(grant("responder"));
  const node::HttpCall alert = firing_alert(grant("alerts"));
  ASSERT_EQ(call(1, alert).status, 200);
  ASSERT_TRUE(cluster[1].admin().ask(
      "POST", "/apply",
      nlohmann::json::parse(
          R"({"models": {"declared": {"events": "incident.declared", "aggregate": "count"}}})")));
  PersonaDriver personas(cluster, *slack);
  personas.enroll(1, "UANN");
  await(cluster, "Slack to confirm that the channel is public",
        [&] { return call(1, {"GET", "/api/v1/incidents/T1/C1", browser}).status == 200; });
  await_convergence(cluster);
  const std::string timeline = reply_on(cluster[1], "C1", "timeline");
  ASSERT_THAT(timeline, testing::HasSubstr("seen at noon"));

  std::size_t incidents = 2;
  upgrade_cluster(GetParam(), [&](int peer) {
    await_convergence(cluster);
    EXPECT_EQ(without_date_labels(reply_on(cluster[peer], "C1", "timeline")),
              without_date_labels(timeline));
    // The repeated alert must find its incident, and the sign-in must still open a new one.
    ASSERT_EQ(call(peer, alert).status, 200);
    ASSERT_EQ(call(peer, {"POST", "/api/v1/incidents", browser, R"({"title": "Later"})"}).status,
              201);
    ++incidents;
    const auto listed =
        nlohmann::json::parse(call(peer, {"GET", "/api/v1/incidents", browser}).body);
    EXPECT_EQ(listed.at("incidents").size(), incidents);
    EXPECT_THAT(listed.dump(), testing::AllOf(testing::HasSubstr("Checkout is down"),
                                              testing::HasSubstr("DiskFull")));
    EXPECT_EQ(checked_output({muster_binary(), "models", "show", "declared", "--csv", "--complete",
                              "--config", cluster[peer].config()}),
              "count\r\n" + std::to_string(incidents) + "\r\n");
    personas.set_status(peer, "UANN", PersonaDriver::kAway);
    personas.await_away("UANN");
    personas.set_status(peer, "UANN", "");
    personas.await_own("UANN");
    await(cluster, "the webhooks", [&] {
      const auto hook = cluster[peer].admin().ask("GET", "/api/v1/webhooks").value()["webhooks"][0];
      return hook["waiting"] == 0 && hook["last_success_at"].is_string();
    });
  });
}

TEST_P(UpgradeData, AnAlertThatWasResolvedOnTheReleaseStaysResolved) {
  if (released_number() < 2) GTEST_SKIP() << "this release has no alerts";
  await_convergence(cluster);
  const node::HttpHeaders browser = sign_in(grant("responder"));
  const node::HttpCall alert = firing_alert(grant("alerts"));
  const auto deliver = [&](int peer) { return nlohmann::json::parse(call(peer, alert).body); };
  const std::string id = deliver(3).at("incident");
  await_convergence(cluster);
  ASSERT_EQ(
      call(1, {"PATCH", "/api/v1/incidents/" + id, browser, R"({"phase": "resolved"})"}).status,
      200);
  upgrade_cluster(GetParam(), [&](int) {
    for (const int peer : kThreePeers) {
      EXPECT_EQ(deliver(peer), (nlohmann::json{{"action", "repeated"}, {"incident", id}})) << peer;
    }
  });
}

INSTANTIATE_TEST_SUITE_P(Rolling, UpgradeData, testing::Values(UpgradeRoute::kRolling));
INSTANTIATE_TEST_SUITE_P(Direct, UpgradeData, direct_routes());

}  // namespace
}  // namespace tests
