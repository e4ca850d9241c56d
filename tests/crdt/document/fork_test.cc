#include "crdt/document/fork.h"

#include <gtest/gtest.h>

#include "crdt/document/edit.h"
#include "crdt/types/idempotency.h"

namespace {

using crdt::Document;
using crdt::ReplicaId;

constexpr ReplicaId kForkedEpoch{1};
constexpr ReplicaId kReassignedEpoch{9};

void write(Document& document, const std::string& path, const std::string& value,
           ReplicaId epoch = kForkedEpoch) {
  crdt::Edit edit(document, epoch, {{0, 1}, "U1"}, {1});
  edit.write(path, value);
  document.apply(edit.finish());
}

struct Fork : testing::Test {
  Fork() {
    write(shared, "t/1/text", "shared");
    before = after = shared;
    write(before, "t/1/text", "lost");
    write(after, "t/2/text", "since");
    write(after, "t/3/text", "since");
  }

  Document shared;  // The state in the VM snapshot.
  Document before;  // The history before the rollback, which other peers have.
  Document after;   // The history after the rollback.
};

TEST_F(Fork, IsDetectedIfOneDotHasTwoValues) {
  EXPECT_TRUE(crdt::forked(after, before.fragment(shared.version()), kForkedEpoch, 1));
  EXPECT_TRUE(
      // Covers more dots.
      crdt::forked(before, after.fragment(shared.version()), kForkedEpoch, 1));
}

TEST_F(Fork, IsNotReportedIfThePeerHasTheSameOrOlderState) {
  EXPECT_FALSE(crdt::forked(after, after.fragment(shared.version()), kForkedEpoch, 1));
  EXPECT_FALSE(crdt::forked(after, shared.fragment(shared.version()), kForkedEpoch, 1));
}

// Returns `document` after a request whose id is its time.
Document handled(Document document, ReplicaId replica, std::int64_t time) {
  crdt::Edit edit(document, replica, {{0, static_cast<std::uint64_t>(time)}, "U1"}, {time});
  crdt::expire_markers(edit, edit.time());
  crdt::add_marker(edit);
  document.apply(edit.finish());
  return document;
}

TEST_F(Fork, IsNotInferredFromARequestThatIsHandledAgain) {
  const Document once = handled(shared, kForkedEpoch, 2);
  const Document twice = handled(once, kForkedEpoch, 2);
  EXPECT_FALSE(crdt::forked(twice, once.fragment(shared.version()), kForkedEpoch, 1));
}

TEST_F(Fork, IsNotInferredFromAMarkerThatABusyDocumentHasEvicted) {
  Document ours = handled(shared, kForkedEpoch, 2);
  const crdt::Fragment theirs = ours.fragment(shared.version());
  for (std::int64_t i = 3; i < 400; ++i) {
    ours = handled(ours, kForkedEpoch, i);
    ASSERT_FALSE(crdt::forked(ours, theirs, kForkedEpoch, 1)) << i;
  }
  EXPECT_FALSE(crdt::is_handled(ours, {0, 2}));

  Document other = shared;
  write(other, "t/1/text", "overwritten");
  write(other, "t/1/text", "again");
  EXPECT_TRUE(crdt::forked(other, theirs, kForkedEpoch, 1));
}

TEST_F(Fork, IsNotInferredFromAMarkerThatAPeerWithAFastClockHasExpired) {
  const Document with = handled(shared, kForkedEpoch, 2);
  const Document without = handled(with, ReplicaId{5}, 2 * crdt::kMarkerLifetimeMicros);
  ASSERT_FALSE(crdt::is_handled(without, {0, 2}));
  EXPECT_FALSE(crdt::forked(with, without.fragment(shared.version()), kForkedEpoch, 1));
  EXPECT_FALSE(crdt::forked(without, with.fragment(shared.version()), kForkedEpoch, 1));

  // A machine that is restored hours later has lost the marker instead.
  write(shared, "t/1/text", "overwritten");
  write(shared, "t/1/text", "again");
  const Document restored = handled(shared, kForkedEpoch, 2 * crdt::kMarkerLifetimeMicros);
  EXPECT_TRUE(crdt::forked(restored, with.fragment({}), kForkedEpoch, 1));
}

TEST_F(Fork, BothHistoriesSurviveAfterReassigningDots) {
  Document apart = crdt::reassign_dots(after, kForkedEpoch, 1, kReassignedEpoch);
  EXPECT_EQ(apart.version().of(kForkedEpoch), 1u);
  EXPECT_EQ(apart.version().of(kReassignedEpoch), 2u);
  ASSERT_TRUE(apart.merge(before.fragment(apart.version())));
  ASSERT_TRUE(before.merge(apart.fragment(before.version())));
  EXPECT_EQ(apart, before);
  EXPECT_EQ(apart.winner("t/1/text")->value, "lost");
  EXPECT_EQ(apart.winner("t/2/text")->value, "since");
  EXPECT_EQ(apart.winner("t/3/text")->value, "since");
}

}  // namespace
