// Webhooks under faults, and the checks that notice a wrong delivery.
#include "simulation/incident/webhook_checks.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "simulation/run/run.h"
#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/runtime/feature/packed.h"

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
0:25.010000 fault crash for=0:02.500000 nodes=a,b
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

// Two peers handle the resolution. Only c knows that a later status has kept the task open.
TEST(WebhookRun, DeliversAFollowUpThatOneSideBelievedCanceled) {
  const Plan plan = parse_plan(R"plan(
options nodes=3 incidents=1 webhooks=2 length_us=30000000
0:05.000000 incident user=UI1 channel=CI1 to=a text=/ir declare Outage k1x sev 1
0:10.000000 fault partition for=0:01.500000 nodes=c
0:10.100000 incident user=UI1 channel=CI1 to=a text=/ir cancel 1
0:11.100000 incident user=UI2 channel=CI1 to=c text=/ir 1 !green
0:11.200000 incident user=UI2 channel=CI1 to=c text=/ir add job k2x
0:11.300000 incident user=UI1 channel=CI1 to=a doubles=c@0:00.010000 text=/ir resolve
)plan")
                        .value();
  EXPECT_EQ(run(plan, {}).failure.value_or(Failure{}).detail, "");
}

class WebhookChecks : public testing::Test {
 protected:
  WebhookChecks() {
    store_event("channel/T1/C1", kRunBegins);
    store.documents["webhook/hook"].leaves["since/task.added"].push_back(
        {.value = slack::pack(kRunBegins)});
  }

  void store_event(const std::string& key, crdt::WallTime time) {
    const slack::incident::Activity activity{request_id, time, "U1", {}, {}, {{.task = "t"}}};
    const crdt::Record record = slack::incident::activity_record(key, activity);
    store.timeline[record.key] = record.value;
  }

  struct Payload {
    const char* type = "task.added";
    const char* incident = "T1/C1";
    const char* task = "t";
    const char* time = "12:00:00";
  };

  [[nodiscard]] WebhookRequest sent(const char* id, const Payload& payload,
                                    bool accepted = true) const {
    const nlohmann::json event{
        {"request", to_string(request_id)}, {"task", payload.task}, {"subject", nullptr}};
    const nlohmann::json data{{"incident", {{"id", payload.incident}}}, {"event", event}};
    const nlohmann::json body{{"type", payload.type}, {"timestamp", payload.time}, {"data", data}};
    return {"url", id, body.dump(), accepted, true};
  }

  std::optional<Check> violated(const std::vector<WebhookRequest>& requests) {
    coverage = {};
    return check_of(check_webhook({"hook", "url"}, requests, store, rules, coverage));
  }

  crdt::RequestId request_id{1, 2};
  StoreView store;
  WebhookRules rules;
  Coverage coverage;
};

TEST_F(WebhookChecks, NoticeALostEventASecondIdAndARepeat) {
  EXPECT_EQ(violated({sent("a", {}, false), sent("a", {})}), std::nullopt);
  EXPECT_EQ(coverage.count(Check::kWebhookIsNotRepeated), (CheckCount{.ran = 2}));
  EXPECT_EQ(coverage.count(Check::kWebhooksAreDelivered), (CheckCount{.ran = 1}));
  EXPECT_EQ(violated({sent("a", {}, false)}), Check::kWebhooksAreDelivered);
  EXPECT_EQ(violated({sent("a", {}, false), sent("b", {})}), Check::kEventHasOneWebhookId);
  EXPECT_EQ(violated({sent("a", {}), sent("a", {.task = "u"})}), Check::kWebhookIdHasOneEvent);
  EXPECT_EQ(violated({sent("a", {}), sent("a", {})}), Check::kWebhookIsNotRepeated);
  EXPECT_EQ(violated({sent("a", {}), sent("a", {.time = "12:00:01"})}),
            Check::kWebhookIsNotRepeated);
}

TEST_F(WebhookChecks, ExcuseARepeatOnlyForAFaultBetweenTheTwoRequests) {
  std::vector requests{sent("a", {}), sent("a", {})};
  requests[0].at = 60s;
  requests[1].at = 90s;
  rules.disturbed = {50s, 100s};
  EXPECT_EQ(violated(requests), Check::kWebhookIsNotRepeated);
  rules.disturbed.insert(70s);
  EXPECT_EQ(violated(requests), std::nullopt);
  EXPECT_EQ(coverage.count(Check::kWebhookIsNotRepeated), (CheckCount{.ran = 1, .excused = 1}));
}

TEST_F(WebhookChecks, ExcuseASecondIdOnlyForAnIncidentThatLostData) {
  const std::vector requests{sent("a", {}), sent("b", {})};
  rules.lost = {"channel/T1/C2", "webhook/hook"};
  EXPECT_EQ(violated(requests), Check::kEventHasOneWebhookId);
  rules.lost = {"channel/T1/C1"};
  EXPECT_EQ(violated(requests), std::nullopt);
  EXPECT_EQ(coverage.count(Check::kEventHasOneWebhookId), (CheckCount{.excused = 1}));
}

TEST_F(WebhookChecks, ExcuseAnEarlierEventOnlyIfTheStartOfTheSubscriptionWasLost) {
  store_event("channel/T1/C2", kRunBegins - 1s);
  const std::vector requests{sent("a", {}), sent("b", {.incident = "T1/C2"})};
  EXPECT_EQ(violated(requests), Check::kEventHasOneWebhookId);
  rules.lost = {"webhook/hook"};
  EXPECT_EQ(violated(requests), std::nullopt);
}

TEST_F(WebhookChecks, AllowAFollowUpOneIdForEachIncident) {
  for (const char* type : {"followup.created", "followup.finished"}) {
    const WebhookRequest first = sent("b", {type});
    EXPECT_EQ(violated({sent("a", {}), first, sent("c", {type, "T1/C2"})}), std::nullopt);
    EXPECT_EQ(coverage.count(Check::kEventHasOneWebhookId), (CheckCount{.ran = 3}));
    EXPECT_EQ(violated({sent("a", {}), first, sent("c", {type})}), Check::kEventHasOneWebhookId);
  }
}

TEST_F(WebhookChecks, CountMergedIncidentsTogether) {
  store.documents["channel/T1/C1"].leaves[std::string(slack::incident::kMergedPath)].push_back(
      {.value = "T1/C2"});
  const Payload follow_up{"followup.created", "T1/C2"};
  std::vector requests{sent("a", {.incident = "T1/C2"}), sent("b", follow_up),
                       sent("c", follow_up)};
  EXPECT_EQ(violated(requests), std::nullopt);
  requests.push_back(sent("d", follow_up));
  EXPECT_EQ(violated(requests), Check::kEventHasOneWebhookId);
}

}  // namespace
}  // namespace simulation
