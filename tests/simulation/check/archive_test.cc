// The archive must detect each kind of wrong purge.
#include "simulation/check/archive.h"

#include <gtest/gtest.h>

#include "crdt/document/edit.h"
#include "crdt/document/record.h"
#include "node/state/records.h"
#include "simulation/disk/memory_disk.h"
#include "slack/fake/workspace.h"

namespace {

using namespace simulation;

constexpr crdt::WallTime kOld{std::chrono::seconds(1'790'000'000)};
constexpr crdt::WallTime kYoung{std::chrono::seconds(1'790'002'000)};

crdt::RetentionCutoff horizon_at(std::int64_t second) {
  crdt::Document document;
  crdt::Edit edit(document, crdt::ReplicaId{1}, {crdt::RequestId{}, ""}, {1}, {});
  crdt::advance_cutoff(edit, crdt::WallTime(std::chrono::seconds(second)));
  static_cast<void>(document.apply(edit.finish()));
  return crdt::RetentionCutoff(document);
}

class ArchiveTest : public testing::Test {
 protected:
  ArchiveTest() {
    archive.add_node(one);
    archive.add_node(other);
  }

  static crdt::Record record(crdt::WallTime made) {
    return node::timeline_record("channel/T1/C1", made, slack::fake::SlackWorkspace::request_id(1),
                                 "entry");
  }

  static Archive::Batch put(const crdt::Record& record) {
    return {{{record.key, record.value}}, {}};
  }
  static Archive::Batch erased(const crdt::Record& record) {
    return {{}, {{record.key, record.value}}};
  }

  [[nodiscard]] std::optional<Check> failed_check() const { return check_of(verdict.failure()); }

  // One node stores a receipt for a message of this age, and later purges it.
  void purge_unreplicated_receipt(Duration age) {
    const crdt::Record receipt = node::timeline_record("webhook/hook", kOld, {1, 2}, "w");
    scheduler.step(age);
    archive.committed(one, put(receipt), none, none);
    scheduler.step(age + 10min);
    archive.committed(one, erased(receipt), none, later);
  }

  Scheduler scheduler;
  Coverage coverage;
  Verdict verdict;
  Archive archive{scheduler, coverage, verdict, 4min};
  MemoryDisk one;
  MemoryDisk other;
  const crdt::RetentionCutoff none;
  const crdt::RetentionCutoff later = horizon_at(1'790'001'000);
};

TEST_F(ArchiveTest, AcceptsPurgingARecordThatEveryNodeHad) {
  archive.committed(one, put(record(kOld)), none, none);
  archive.committed(other, put(record(kOld)), none, none);
  archive.committed(one, erased(record(kOld)), none, later);
  EXPECT_EQ(failed_check(), std::nullopt);
  EXPECT_EQ(archive.with_purged({}).timeline.size(), 1u);
  EXPECT_FALSE(archive.lacking({}, later));
  EXPECT_EQ(coverage.count(Check::kPurgedRecordReachedAllPeers), (CheckCount{1, 0}));
  EXPECT_EQ(coverage.count(Check::kPurgedRecordStaysPurged), CheckCount{});
}

TEST_F(ArchiveTest, DetectsAnErasedRecordAboveTheCutoff) {
  archive.committed(one, put(record(kYoung)), none, none);
  archive.committed(other, put(record(kYoung)), none, none);
  archive.committed(one, erased(record(kYoung)), later, later);
  EXPECT_EQ(failed_check(), Check::kOnlyExpiredRecordsArePurged);
}

TEST_F(ArchiveTest, DetectsPurgingARecordThatANodeNeverHad) {
  archive.committed(one, put(record(kOld)), none, none);
  archive.committed(one, erased(record(kOld)), none, later);
  EXPECT_EQ(failed_check(), Check::kPurgedRecordReachedAllPeers);
}

TEST_F(ArchiveTest, ExcusesAnUnreplicatedReceiptOfALateDelivery) {
  purge_unreplicated_receipt(3min + 1s);
  EXPECT_EQ(failed_check(), std::nullopt);
  EXPECT_EQ(coverage.count(Check::kPurgedRecordReachedAllPeers), (CheckCount{0, 1}));
}

TEST_F(ArchiveTest, DetectsPurgingATimelyReceiptThatANodeNeverHad) {
  purge_unreplicated_receipt(3min);
  EXPECT_EQ(failed_check(), Check::kPurgedRecordReachedAllPeers);
}

TEST_F(ArchiveTest, DetectsAPurgedRecordThatReturns) {
  archive.committed(one, put(record(kOld)), later, later);
  EXPECT_EQ(failed_check(), Check::kPurgedRecordStaysPurged);
}

TEST_F(ArchiveTest, DetectsAMissingRecordAboveTheCutoff) {
  archive.committed(one, put(record(kYoung)), none, none);
  EXPECT_TRUE(archive.lacking({}, later));
}

}  // namespace
