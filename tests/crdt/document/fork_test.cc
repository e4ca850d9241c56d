#include "crdt/document/fork.h"

#include <gtest/gtest.h>

#include "crdt/document/edit.h"

namespace {

using crdt::Document;
using crdt::ReplicaId;

constexpr ReplicaId kRun{1};
constexpr ReplicaId kAnew{9};

void write(Document& document, const std::string& path, const std::string& value,
           ReplicaId run = kRun) {
  crdt::Edit edit(document, run, {{0, 1}, "U1"}, {1});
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

  Document shared;  // As it was put back to;
  Document before;  // what others hold, and
  Document after;   // what was written since.
};

TEST_F(Fork, IsSeenWhereOneDotIsTwoValues) {
  EXPECT_TRUE(crdt::forked(after, before.fragment(shared.context()), kRun, 1));
  EXPECT_TRUE(crdt::forked(before, after.fragment(shared.context()), kRun, 1));  // It knows more.
}

TEST_F(Fork, IsNoneWhereAPeerHoldsTheSameOrLess) {
  EXPECT_FALSE(crdt::forked(after, after.fragment(shared.context()), kRun, 1));
  EXPECT_FALSE(crdt::forked(after, shared.fragment(shared.context()), kRun, 1));
}

TEST_F(Fork, TakenApartMergesWithoutALoss) {
  Document apart = crdt::ascribed(after, kRun, 1, kAnew);
  EXPECT_EQ(apart.context().of(kRun), 1u);
  EXPECT_EQ(apart.context().of(kAnew), 2u);
  ASSERT_TRUE(apart.merge(before.fragment(apart.context())));
  ASSERT_TRUE(before.merge(apart.fragment(before.context())));
  EXPECT_EQ(apart, before);
  EXPECT_EQ(apart.winner("t/1/text")->value, "lost");
  EXPECT_EQ(apart.winner("t/2/text")->value, "since");
  EXPECT_EQ(apart.winner("t/3/text")->value, "since");
}

}  // namespace
