#include "gossip/sync/unacknowledged_writes.h"

#include <gtest/gtest.h>

namespace {

using crdt::Change;
using gossip::UnacknowledgedWrites;

constexpr crdt::ReplicaId kSelf{7};

// Returns a change with one dot, which follows `before` earlier dots.
Change event(const std::string& key, std::uint64_t before) {
  crdt::DocumentDelta part{key, {}};
  if (before > 0) part.delta.after.advance(kSelf, before);
  part.delta.advance.advance(kSelf, before + 1);
  return {{part}, {}};
}

TEST(UnacknowledgedWrites, TracksADocumentFromItsFirstUnacknowledgedWrite) {
  UnacknowledgedWrites writes;
  writes.record_write(10, event("a", 3), kSelf);
  writes.record_write(11, event("b", 0), kSelf);
  writes.record_write(12, event("a", 4), kSelf);
  ASSERT_NE(writes.find("a"), nullptr);
  EXPECT_EQ(writes.find("a")->acknowledged_counter, 3u);
  EXPECT_EQ(writes.find("a")->first_counter, 4u);
  EXPECT_EQ(writes.oldest_row(), 10u);
  EXPECT_EQ(writes.last_started_by(10), "a");
  EXPECT_EQ(writes.last_started_by(12), "b");
  EXPECT_EQ(writes.last_started_by(9), "");
}

TEST(UnacknowledgedWrites, DropsADocumentOnceItsNewestWriteIsAcknowledged) {
  UnacknowledgedWrites writes;
  writes.record_write(10, event("a", 3), kSelf);
  writes.record_write(11, event("a", 4), kSelf);
  writes.record_write(12, event("b", 0), kSelf);
  writes.acknowledge(10);
  EXPECT_NE(writes.find("a"), nullptr);
  writes.acknowledge(11);
  EXPECT_EQ(writes.find("a"), nullptr);
  writes.acknowledge_up_to(12);
  EXPECT_TRUE(writes.entries().empty());
}

TEST(UnacknowledgedWrites, EvictsTheLeastRecentlyWrittenDocumentWhenFull) {
  UnacknowledgedWrites writes;
  for (std::uint64_t i = 0; i <= UnacknowledgedWrites::kDocumentsMax; ++i) {
    writes.record_write(i + 1, event("k" + std::to_string(i), 0), kSelf);
  }
  EXPECT_EQ(writes.entries().size(), UnacknowledgedWrites::kDocumentsMax);
  EXPECT_EQ(writes.find("k0"), nullptr);
}

}  // namespace
