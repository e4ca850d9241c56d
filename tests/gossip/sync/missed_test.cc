#include "gossip/sync/missed.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "crdt/document/edit.h"
#include "crdt/repository/keyspace.h"
#include "node/engine/memory_store.h"

namespace {

using crdt::ReplicaId;
using crdt::VersionVector;
using gossip::Missed;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr ReplicaId kBefore{1};  // A former run of the sender's store,
constexpr ReplicaId kOwnRun{2};  // and the one of now.
constexpr ReplicaId kAsking{3};
constexpr ReplicaId kThirdRun{4};

class MissedTest : public testing::Test {
 protected:
  MissedTest() {
    repository.use(txn);
    EXPECT_TRUE(repository.open());
    repository.begin_run(kBefore);
  }

  void write(const std::string& key, ReplicaId writer,
             const std::vector<crdt::Record>& records = {}, crdt::Cursor source = {}) {
    const auto document = repository.document(key);
    crdt::Edit edit(**document, writer, {{0, ++requests}, "U1"}, {1});
    edit.write("p" + std::to_string(requests), "v");
    const auto outcome = repository.apply({{{key, edit.finish()}}, records}, source);
    ASSERT_TRUE(outcome && outcome->applied == crdt::Applied::kApplied);
  }

  Missed missed_since(std::uint64_t told) {
    return gossip::missed_since(repository, told, kAsking);
  }

  node::MemoryStore store;
  crdt::Transaction& txn = store.begin();
  crdt::Repository repository;
  std::uint64_t requests = 0;
};

TEST_F(MissedTest, IsWhatRunsOfThisStoreWroteBehindTheCursorWithTheContextThatWasHeldThere) {
  write("k", kBefore);
  write("k", kThirdRun, {}, {kThirdRun, 5});
  const std::uint64_t told = repository.head();
  write("k", kBefore, {{"tone", "1"}});
  write("new", kBefore);
  repository.begin_run(kOwnRun);
  write("k", kOwnRun, {{"ttwo", "2"}});
  const Missed missed = missed_since(told);
  EXPECT_THAT(missed.rows, ElementsAre(told + 1, told + 2, told + 3));
  ASSERT_EQ(missed.want.documents.size(), 2u);
  EXPECT_EQ(missed.want.documents[0].key, "k");
  EXPECT_EQ(missed.want.documents[0].context, (VersionVector{{kBefore, 1}, {kThirdRun, 1}}));
  EXPECT_EQ(missed.want.documents[1].context, VersionVector());
  EXPECT_THAT(missed.want.records, ElementsAre("tone", "ttwo"));
}

TEST_F(MissedTest, LeavesToOffersWhatAnotherPeerHasWrittenAsWell) {
  write("shared", kBefore);
  const std::uint64_t told = repository.head();
  write("shared", kBefore);
  write("own", kBefore);
  write("shared", kThirdRun, {}, {kThirdRun, 5});
  const Missed missed = missed_since(told);
  EXPECT_THAT(missed.rows, ElementsAre(told + 2));
  ASSERT_EQ(missed.want.documents.size(), 1u);
  EXPECT_EQ(missed.want.documents[0].key, "own");
}

TEST_F(MissedTest, CountsWhatTheReceiverBroughtAsHeldByIt) {
  write("k", kBefore);
  const std::uint64_t told = repository.head();
  write("k", kAsking, {}, {kAsking, 9});
  write("k", kBefore);
  const Missed missed = missed_since(told);
  ASSERT_EQ(missed.want.documents.size(), 1u);
  EXPECT_EQ(missed.want.documents[0].context, (VersionVector{{kBefore, 1}, {kAsking, 1}}));
}

TEST_F(MissedTest, IsNothingWhereARowIsGoneThatMayHaveSaidMore) {
  write("k", kBefore);
  const std::uint64_t told = repository.head();
  write("k", kBefore);
  write("k", kBefore);
  txn.erase(crdt::keyspace::log(told + 1));  // As the daily walk sweeps it.
  crdt::Repository again;
  again.use(txn);
  ASSERT_TRUE(again.open());
  const Missed missed = gossip::missed_since(again, told, kAsking);
  EXPECT_THAT(missed.rows, IsEmpty());
  EXPECT_THAT(missed.want.documents, IsEmpty());
}

TEST_F(MissedTest, IsNothingWhereThatIsMoreThanIsReadAtOnce) {
  for (std::size_t i = 0; i <= Missed::kRowsMax; ++i) write("k", kBefore);
  EXPECT_THAT(missed_since(0).rows, IsEmpty());
  EXPECT_EQ(missed_since(1).rows.size(), Missed::kRowsMax);
}

}  // namespace
