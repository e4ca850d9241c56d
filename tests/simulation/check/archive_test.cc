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

  std::string property() { return verdict.failure() ? verdict.failure()->property : ""; }

  Scheduler scheduler;
  Coverage coverage;
  Verdict verdict;
  Archive archive{scheduler, coverage, verdict};
  MemoryDisk one;
  MemoryDisk other;
  const crdt::RetentionCutoff none;
  const crdt::RetentionCutoff later = horizon_at(1'790'001'000);
};

TEST_F(ArchiveTest, AcceptsPurgingARecordThatEveryNodeHad) {
  archive.committed(one, put(record(kOld)), none, none);
  archive.committed(other, put(record(kOld)), none, none);
  archive.committed(one, erased(record(kOld)), none, later);
  EXPECT_EQ(property(), "");
  EXPECT_EQ(archive.with_purged({}).timeline.size(), 1u);
  EXPECT_FALSE(archive.lacking({}, later));
}

TEST_F(ArchiveTest, DetectsAnErasedRecordAboveTheCutoff) {
  archive.committed(one, put(record(kYoung)), none, none);
  archive.committed(other, put(record(kYoung)), none, none);
  archive.committed(one, erased(record(kYoung)), later, later);
  EXPECT_EQ(property(), "only what is below the horizon is forgotten");
}

TEST_F(ArchiveTest, DetectsPurgingARecordThatANodeNeverHad) {
  archive.committed(one, put(record(kOld)), none, none);
  archive.committed(one, erased(record(kOld)), none, later);
  EXPECT_EQ(property(), "nothing is forgotten that somebody never had");
}

TEST_F(ArchiveTest, LetsAnUnreplicatedWebhookReceiptExpireWithItsEvent) {
  const crdt::Record receipt = node::timeline_record("webhook/hook", kOld, {1, 2}, "w");
  archive.committed(one, put(receipt), none, none);
  archive.committed(one, erased(receipt), none, later);
  EXPECT_EQ(property(), "");
}

TEST_F(ArchiveTest, DetectsAPurgedRecordThatReturns) {
  archive.committed(one, put(record(kOld)), later, later);
  EXPECT_EQ(property(), "nothing that is forgotten comes back");
}

TEST_F(ArchiveTest, DetectsAMissingRecordAboveTheCutoff) {
  archive.committed(one, put(record(kYoung)), none, none);
  EXPECT_TRUE(archive.lacking({}, later));
}

}  // namespace
