// Earlier releases garbled or cut some bodies, and so found other keys in them.
#include <gtest/gtest.h>

#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

TEST_F(Upgrade, EachReleaseResolvesTheAlertsThatTheOtherHasReadDifferently) {
  if (!released_has_services()) GTEST_SKIP() << "this release does not list alerts";
  await_convergence(cluster);
  const std::string token = grant("alerts");
  nlohmann::json labels;
  for (int i = 0; i < 150; ++i) labels.push_back("tag" + std::to_string(i));
  // Returns how many alerts fire afterwards.
  const auto report = [&](int peer, const char* status) {
    for (std::string body : {std::string("{\"title\": \"Caf\xE9\""),
                             R"({"title": "Tags", "labels": )" + labels.dump()}) {
      body.append(R"(, "status": ")").append(status).append("\"}");
      EXPECT_EQ(
          call(peer,
               {"POST", "/api/v1/alerts/generic", {{"Authorization", "Bearer " + token}}, body})
              .status,
          200);
    }
    await_convergence(cluster);
    return api(peer, "GET", "/alerts").at("alerts").size();
  };
  upgrade(1);
  EXPECT_EQ(report(1, "firing"), 2U);
  EXPECT_EQ(report(3, "resolved"), 0U);
  EXPECT_EQ(report(3, "firing"), 2U);
  upgrade(2);
  upgrade(3);
  EXPECT_EQ(report(2, "firing"), 2U);
  EXPECT_EQ(report(2, "resolved"), 0U);
}

std::string zabbix_mail(const std::string& state, const std::string& id) {
  return "Subject: " + state + ": Queue full\n\nProblem name: Queue full\nHost: db-" + id +
         "\nSeverity: High\nOriginal problem ID: " + id;
}

std::string netdata_mail(const std::string& state, const std::string& value) {
  return "Subject: " + state + ", queue " + value +
         ", on db-3\n\ndb-3\nChart   : jobs.gauge\nNotification generated on db-3";
}

std::string datadog_body(const std::string& title) {
  return nlohmann::json{{"org", {{"id", 9}}},
                        {"title", title},
                        {"body", "[Status](https://example.com/monitors/41?group=host%3Aa)"}}
      .dump();
}

TEST_F(Upgrade, AlertsResolveAlthoughTheirMonitorsKeyHasChanged) {
  if (!released_has_histories()) GTEST_SKIP() << "this release knows neither mail nor Datadog";
  if (released_is_previous()) GTEST_SKIP() << "this release has the present keys";
  await_convergence(cluster);
  const std::string token = grant("alerts");
  // Returns how many alerts fire afterwards.
  const auto send = [&](int peer, const std::string& body) {
    const std::string path = body.starts_with('{') ? "generic" : "email";
    EXPECT_EQ(
        call(peer, {"POST", "/api/v1/alerts/" + path, {{"Authorization", "Bearer " + token}}, body})
            .status,
        200);
    await_convergence(cluster);
    return api(peer, "GET", "/alerts").at("alerts").size();
  };
  EXPECT_EQ(send(2, netdata_mail("Warning", "= 20")), 1U);
  EXPECT_EQ(send(2, netdata_mail("Critical", "= 90")), 2U);
  EXPECT_EQ(send(2, zabbix_mail("Problem", "1")), 3U);
  upgrade(1);
  EXPECT_EQ(send(1, datadog_body("[Triggered on {host:a}] Disk")), 4U);
  EXPECT_EQ(send(3, datadog_body("[Recovered on {host:a}] Disk")), 3U);
  EXPECT_EQ(send(1, datadog_body("[Triggered on {host:a}] Disk (93%)")), 4U);
  upgrade(2);
  upgrade(3);
  EXPECT_EQ(send(2, zabbix_mail("Problem", "1")), 4U);
  EXPECT_EQ(send(2, zabbix_mail("Problem", "2")), 5U);
  EXPECT_EQ(send(3, zabbix_mail("Resolved in 9s", "3")), 5U);
  EXPECT_EQ(send(3, zabbix_mail("Resolved in 9s", "1")), 4U);
  EXPECT_EQ(send(1, netdata_mail("Clear", "(alarm was raised for 9 minutes)")), 2U);
  EXPECT_EQ(send(1, datadog_body("[Recovered on {host:a}] Disk")), 1U);
  EXPECT_EQ(send(1, zabbix_mail("Resolved in 9s", "2")), 0U);
}

}  // namespace
}  // namespace tests
