// Runs in which a member lies, and that their checker can fail.
#include "simulation/run/liars.h"

#include <gtest/gtest.h>

#include "gossip/protocol/wire.h"
#include "node/engine/memory_store.h"
#include "simulation/report/report.h"
#include "simulation/run/run.h"

namespace {

using namespace simulation;

TEST(Liars, AreRefusedCountedAndNamedByEveryPeerWhateverTheLie) {
  Options options;
  options.nodes = 3;
  options.length = 40s;
  for (std::uint64_t lie = 0; lie < kLies; ++lie) {
    Plan plan = draw_plan(options);
    plan.faults = {{FaultKind::kLies, 5s, 30s, {1}, lie}};
    const Report report = run(plan, {});
    ASSERT_FALSE(report.failure) << "lie " << lie << ": " << line_of(*report.failure, 1, "");
    EXPECT_EQ(report.coverage.count(Mark::kLiarNamed), 2U) << "lie " << lie;
    EXPECT_GT(report.acknowledged, 0U);
  }
}

// The property that the checker finds broken; empty where it finds none.
std::string failure_of_lies(node::Store& store, std::string_view status) {
  const Scheduler scheduler;
  Coverage coverage;
  Verdict verdict;
  Plan plan;
  plan.faults = {{FaultKind::kLies}};
  Liars(plan, scheduler, coverage, verdict).check(store, status);
  return verdict.failure().value_or(Failure{}).property;
}

TEST(Liars, FailARunInWhichSomebodyHonestIsBlamed) {
  node::MemoryStore store;
  EXPECT_EQ(failure_of_lies(store, R"({"peers":[{"name":"b"}]})"), "");
  EXPECT_EQ(failure_of_lies(store, R"({"peers":[{"name":"b","lies":1}]})"),
            "nobody honest is called a liar");
}

TEST(Liars, FailARunInWhichALieIsStored) {
  crdt::HeardNames names;
  const auto said = gossip::decode_frame(messages_of(Lie::kFutureTime, {}), names);
  node::MemoryStore store;
  crdt::Repository repository;
  repository.use(store.begin());
  repository.begin_run({1});
  ASSERT_TRUE(repository.apply(std::get<gossip::Push>(said->front()).change));
  ASSERT_TRUE(store.commit());
  EXPECT_EQ(failure_of_lies(store, ""), "nothing of a lie is stored");
}

}  // namespace
