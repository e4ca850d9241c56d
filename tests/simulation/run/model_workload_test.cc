// Read models under faults, and the checks that notice a wrong result.
#include "simulation/run/model_workload.h"

#include <gtest/gtest.h>

#include "crdt/repository/keyspace.h"
#include "node/state/export.h"
#include "simulation/run/run.h"
#include "slack/domain/incident/model/events.h"
#include "slack/features/models/rows.h"

namespace simulation {
namespace {

TEST(ModelRun, EqualsTheFoldAfterAPartitionWithACrashAndRetries) {
  const Plan plan = parse_plan(R"plan(
options nodes=3 incidents=1 models=1 length_us=60000000
0:05.000000 incident user=UI1 channel=CI1 to=a text=/ir declare Outage k1x sev 3
0:10.000000 fault partition for=0:40.000000 nodes=c
0:15.000000 incident user=UI2 channel=CI1 to=c text=/ir status identified
0:20.000000 incident user=UI1 channel=CI1 to=a doubles=c@0:02.000000* text=/ir add job k3x <@UI2>
0:25.000000 incident user=UI1 channel=CI1 to=a text=/ir resolve
0:30.000000 model apply name=m1 to=c text={"events":"*","aggregate":"count"}
0:31.000000 model apply name=m1 to=a text={"events":"phase.ended","aggregate":"max(duration)"}
0:31.001000 fault crash for=0:02.500000 nodes=a
0:32.000000 model show name=m1 to=a,b
)plan")
                        .value();
  const Report report = run(plan, {});
  ASSERT_EQ(report.failure.value_or(Failure{}).detail, "");
  for (const CoveragePoint point :
       {CoveragePoint::kModelAppliedInPartition, CoveragePoint::kModelInConflict,
        CoveragePoint::kModelStepRetried, CoveragePoint::kLiveResultChecked,
        CoveragePoint::kPhaseDurationRevised}) {
    EXPECT_GT(report.coverage.count(point), 0U) << name_of(point);
  }
}

// Two peers that hold one event, of an incident whose document has not arrived.
class ModelChecks : public testing::Test {
 protected:
  ModelChecks() {
    workload.schedule();
    pass(3s);
    const crdt::Record record = slack::incident::activity_record(
        "channel/T1/C1", {.request = {1, 2}, .time = kRunBegins, .actor = "U1", .events = {{}}});
    nlohmann::json body;
    body["lines"].push_back(nlohmann::json::parse(node::to_line(record)));
    admin.ask(0, {"POST", "/import", body},
              [](const auto& answer) { EXPECT_EQ(answer.status, 200) << answer.body; });
    pass(50s);
  }

  void pass(Duration time) {
    const Time until = scheduler.now() + time;
    while (scheduler.step(until)) continue;
  }

  void erase_shares(NodeIndex node) {
    const crdt::Bytes shares =
        crdt::keyspace::local_rows("models").append(slack::models::kShareRows);
    node::Store& store = cluster.machine(node).store();
    for (const auto& [key, value] : rows_of(store)) {
      if (!key.starts_with(shares)) continue;
      store.begin().erase(key);
      ASSERT_TRUE(store.commit());
    }
  }

  std::optional<Check> audit() {
    workload.audit({{0, 1}, [this](Duration time) { pass(time); }});
    return check_of(verdict.failure());
  }

  // The model is applied after a round has passed over the event.
  Plan plan = parse_plan(R"(
options nodes=2 models=1 length_us=70000000
0:45.000000 model apply name=m1 to=a text={"events":"*","aggregate":"count"}
1:00.000000 model show name=m1 to=b
)")
                  .value();
  Scheduler scheduler;
  Trace trace;
  Coverage coverage;
  Verdict verdict;
  Cluster cluster{plan.options, scheduler, trace, coverage};
  AdminClient admin{cluster, scheduler};
  ModelWorkload workload{plan, cluster, scheduler, coverage, verdict, admin};
};

TEST_F(ModelChecks, ABackFillCountsEventsThatArrivedBeforeTheirDocument) {
  EXPECT_EQ(audit(), std::nullopt);
  EXPECT_GT(coverage.count(CoveragePoint::kLiveResultChecked), 0U);
  EXPECT_EQ(coverage.count(Check::kModelResultsAreEqual).ran, 2U);  // m1 and stats, on b.
}

TEST_F(ModelChecks, NoticeAWrongResultDuringTheRun) {
  erase_shares(1);
  pass(10s);
  EXPECT_TRUE(verdict.failure().value_or(Failure{}).detail.starts_with(
      R"(m1 on b has {"count":0}, but count is 1)"));
}

TEST_F(ModelChecks, NoticeAWrongResultOnOnePeerAfterHealing) {
  erase_shares(1);
  EXPECT_EQ(audit(), Check::kModelEqualsFold);
}

TEST_F(ModelChecks, NoticeAPeerThatNeverAnswers) {
  cluster.machine(1).process().pause(1h);
  EXPECT_EQ(audit(), Check::kModelsBecomeLive);
}

}  // namespace
}  // namespace simulation
