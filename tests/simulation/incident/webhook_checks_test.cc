// Webhooks under faults, and the checks that notice a wrong delivery.
#include "simulation/incident/webhook_checks.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "simulation/run/run.h"
#include "slack/feature/packed.h"
#include "slack/incident/model/events.h"

namespace simulation {
namespace {

TEST(WebhookRun, DeliversEveryEventAcrossAPartitionAndCrashes) {
  const Plan plan = parse_plan(R"plan(
options nodes=3 incidents=1 webhooks=2 length_us=60000000
0:05.000000 incident user=UI1 channel=CI1 to=a text=/ir declare Outage k1x sev 3
0:10.000000 fault partition for=0:40.000000 nodes=c
0:15.000000 incident user=UI2 channel=CI1 to=c text=/ir add job k2x
0:20.000000 incident user=UI1 channel=CI1 to=a doubles=c@0:02.000000* text=/ir add job k3x <@UI2>
0:25.000000 incident user=UI1 channel=CI1 to=a text=/ir resolve
0:25.010000 fault crash for=0:10.000000 nodes=a,b
)plan")
                        .value();
  EXPECT_EQ(run(plan, {}).failure.value_or(Failure{}).detail, "");
}

TEST(WebhookRun, DeliversEveryEventOnceWhereANodeCannotReachAnEndpoint) {
  // An owner is cut off from a quarter of the 16 endpoints, on average.
  for (const char* seed : {"1", "2", "3", "4"}) {
    const Plan plan =
        parse_plan(std::string("options nodes=2 incidents=1 webhooks=4 length_us=20000000 seed=") +
                   seed + R"plan(
0:05.000000 incident user=UI1 channel=CI1 to=a text=/ir declare Outage k1x sev 3
0:15.000000 incident user=UI1 channel=CI1 to=b text=/ir resolve
)plan")
            .value();
    EXPECT_EQ(run(plan, {}).failure.value_or(Failure{}).detail, "") << seed;
  }
}

TEST(WebhookChecks, NoticeALostEventASecondIdAndARepeat) {
  const slack::incident::Activity activity{{1, 2}, kRunBegins, "U1", {}, {}, {{.task = "t"}}};
  const crdt::Record record = slack::incident::activity_record("channel/T1/C1", activity);
  StoreView store;
  store.timeline[record.key] = record.value;
  store.documents["webhook/hook"].leaves["since/task.added"].push_back(
      {.value = slack::pack(kRunBegins)});
  const auto request = [&](const char* id, bool accepted, const char* task = "t",
                           const char* time = "12:00:00") {
    const nlohmann::json event{
        {"request", to_string(activity.request)}, {"task", task}, {"subject", nullptr}};
    const nlohmann::json body{
        {"type", "task.added"}, {"timestamp", time}, {"data", {{"event", event}}}};
    return WebhookRequest{"url", id, body.dump(), accepted, true};
  };
  const auto verdict = [&](const std::vector<WebhookRequest>& requests) {
    return check_webhook({"hook", "url"}, requests, store, {true, true})
        .value_or(Failure{})
        .property;
  };
  EXPECT_EQ(verdict({request("a", false), request("a", true)}), "");
  EXPECT_EQ(verdict({request("a", false)}), "every event reaches its webhooks");
  EXPECT_EQ(verdict({request("a", false), request("b", true)}), "an event has one webhook id");
  EXPECT_EQ(verdict({request("a", true), request("a", true, "u")}), "a webhook id names one event");
  EXPECT_EQ(verdict({request("a", true), request("a", true)}),
            "without faults no webhook is repeated");
  EXPECT_EQ(verdict({request("a", true), request("a", true, "t", "12:00:01")}),
            "without faults no webhook is repeated");
}

}  // namespace
}  // namespace simulation
