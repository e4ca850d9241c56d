// Data stored by the release stays intact and usable at every stage of a rolling upgrade.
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

TEST_F(Upgrade, KeepsTheIncidentsAlertsPersonasModelsAndSignInsOfTheRelease) {
  if (released_has_only_tasks()) GTEST_SKIP() << "this release stores none of them";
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
  await(cluster, "Slack to confirm that the channel is public", [&] {
    return call(1, {"GET", "/api/v1/incidents/T1/C1", browser}).status == 200;
  });
  await_convergence(cluster);
  const std::string timeline = reply_on(cluster[1], "C1", "timeline");
  ASSERT_THAT(timeline, testing::HasSubstr("seen at noon"));

  std::size_t incidents = 2;
  for (const int peer : kThreePeers) {
    SCOPED_TRACE("upgraded peer " + std::to_string(peer));
    ASSERT_TRUE(cluster[peer].stop());
    start_upgraded(peer);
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
  }
}

TEST_F(Upgrade, AnAlertThatWasResolvedOnTheReleaseStaysResolved) {
  if (released_has_only_tasks()) GTEST_SKIP() << "this release has no alerts";
  await_convergence(cluster);
  const node::HttpHeaders browser = sign_in(grant("responder"));
  const node::HttpCall alert = firing_alert(grant("alerts"));
  const auto deliver = [&](int peer) { return nlohmann::json::parse(call(peer, alert).body); };
  ASSERT_TRUE(cluster[3].stop());
  start_upgraded(3);
  await_convergence(cluster);
  const std::string id = deliver(3).at("incident");
  await_convergence(cluster);
  ASSERT_EQ(
      call(1, {"PATCH", "/api/v1/incidents/" + id, browser, R"({"phase": "resolved"})"}).status,
      200);
  for (const int upgraded : {2, 1}) {
    ASSERT_TRUE(cluster[upgraded].stop());
    start_upgraded(upgraded);
    await_convergence(cluster);
    for (const int peer : kThreePeers) {
      EXPECT_EQ(deliver(peer), (nlohmann::json{{"action", "repeated"}, {"incident", id}})) << peer;
    }
  }
}

}  // namespace
}  // namespace tests
