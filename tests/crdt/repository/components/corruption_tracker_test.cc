#include "crdt/repository/components/corruption_tracker.h"

#include <gtest/gtest.h>

#include <string>

#include "crdt/repository/document_rows.h"
#include "tests/crdt/repository/components/fixture.h"

namespace {

class CorruptionTrackerTest : public tests::ComponentTest {
 protected:
  crdt::CorruptionTracker corruption;
};

TEST_F(CorruptionTrackerTest, AReadOnlyStoreIsNotWritten) {
  corruption.report_document(txn, "k");
  corruption.report_record("r");
  EXPECT_TRUE(store.contents().empty());
  EXPECT_EQ(corruption.counts().found, 0U);
}

TEST_F(CorruptionTrackerTest, ARepeatedReportIsCountedOnce) {
  corruption.begin_epoch(txn, tests::kOwnEpoch);
  for (int i = 0; i < 2; ++i) {
    corruption.report_document(txn, "k");
    corruption.report_record("r");
    corruption.report_log_row(1);
  }
  EXPECT_EQ(corruption.counts().found, 3U);
  EXPECT_EQ(corruption.take_messages().size(), 3U);
  EXPECT_TRUE(corruption.take_messages().empty());
}

TEST_F(CorruptionTrackerTest, ARestartKeepsTheDocumentButAsksEveryPeerAgain) {
  const crdt::Document document = tests::document_with(2);
  crdt::replace_document(txn, "k", document, 1);
  corruption.begin_epoch(txn, tests::kOwnEpoch);
  corruption.report_document(txn, "k");
  corruption.add_answer(txn, "k", "peer", nullptr);
  crdt::CorruptionTracker restarted;
  restarted.begin_epoch(txn, tests::kOtherEpoch);
  ASSERT_TRUE(restarted.is_unreadable("k"));
  const crdt::CorruptDocument& state = restarted.documents().at("k");
  EXPECT_EQ(state.known, document.version());
  EXPECT_EQ(state.found_in, tests::kOwnEpoch);
  EXPECT_TRUE(state.answered.empty());
  EXPECT_TRUE(restarted.scrub_due());
}

TEST_F(CorruptionTrackerTest, TracksABoundedNumberOfRecords) {
  corruption.begin_epoch(txn, tests::kOwnEpoch);
  for (std::size_t i = 0; i <= crdt::CorruptionTracker::kRecordsMax; ++i) {
    corruption.report_record(std::to_string(i));
  }
  EXPECT_EQ(corruption.records().size(), crdt::CorruptionTracker::kRecordsMax);
}

}  // namespace
