#include "crdt/document/fork.h"

#include <gtest/gtest.h>

#include "crdt/document/edit.h"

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
