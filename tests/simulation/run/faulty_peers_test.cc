// Runs with a faulty peer, and tests that their checks can fail.
#include "simulation/run/faulty_peers.h"

#include <gtest/gtest.h>

#include "gossip/protocol/wire.h"
#include "node/engine/memory_store.h"
#include "simulation/report/report.h"
#include "simulation/run/run.h"

namespace {

using namespace simulation;

TEST(FaultyPeers, AreRejectedCountedAndReportedForEveryViolation) {
  Options options;
  options.nodes = 3;
  options.length = 40s;
  for (std::uint64_t violation = 0; violation < kViolationKinds; ++violation) {
    Plan plan = draw_plan(options);
    plan.faults = {{FaultKind::kProtocolViolation, 5s, 30s, {1}, violation}};
    const Report report = run(plan, {});
    ASSERT_FALSE(report.failure) << violation << ": " << line_of(*report.failure, 1, "");
    // After a repair, a correct peer's fragment may not fit either.
    const bool provable = static_cast<Violation>(violation) != Violation::kUnfittingFragment;
    EXPECT_EQ(report.coverage.count(CoveragePoint::kFaultyPeerReported), provable ? 2U : 0U)
        << violation;
    EXPECT_EQ(report.coverage.count(Check::kForgedDataIsRejected).ran, 3U);
    EXPECT_GT(report.acknowledged, 0U);
  }
}

// Returns the check that fails, if any.
std::optional<Check> failed_peer_check(node::Store& store, std::string_view status) {
  const Scheduler scheduler;
  Coverage coverage;
  Verdict verdict;
  Plan plan;
  plan.faults = {{FaultKind::kProtocolViolation}};
  FaultyPeers(plan, scheduler, coverage, verdict).check(store, status);
  return check_of(verdict.failure());
}

TEST(FaultyPeers, FailARunThatAccusesACorrectPeer) {
  node::MemoryStore store;
  EXPECT_EQ(failed_peer_check(store, R"({"peers":[{"name":"b"}]})"), std::nullopt);
  EXPECT_EQ(failed_peer_check(store, R"({"peers":[{"name":"b","protocol_violations":1}]})"),
            Check::kCorrectPeerIsNotBlamed);
}

TEST(FaultyPeers, FailARunThatStoresForgedData) {
  crdt::ReceivedNames names;
  const auto response = gossip::decode_frame(messages_of(Violation::kFutureTime, {}), names);
  node::MemoryStore store;
  crdt::Repository repository;
  repository.use(store.begin());
  repository.begin_epoch({1});
  ASSERT_TRUE(repository.apply(std::get<gossip::Push>(response->front()).change));
  ASSERT_TRUE(store.commit());
  EXPECT_EQ(failed_peer_check(store, ""), Check::kForgedDataIsRejected);
}

}  // namespace
