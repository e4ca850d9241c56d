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

constexpr ReplicaId kEarlierEpoch{1};  // An earlier epoch of the sender's store.
constexpr ReplicaId kCurrentEpoch{2};  // The sender's current epoch.
constexpr ReplicaId kRequester{3};
constexpr ReplicaId kThirdPeerEpoch{4};

class MissedTest : public testing::Test {
 protected:
  MissedTest() {
    repository.use(txn);
    EXPECT_TRUE(repository.open());
    repository.begin_epoch(kEarlierEpoch);
  }

  void write(const std::string& key, ReplicaId writer,
             const std::vector<crdt::Record>& records = {}, crdt::Cursor source = {}) {
    const auto document = repository.document(key);
    crdt::Edit edit(**document, writer, {{0, ++requests}, "U1"}, {1});
    edit.write("p" + std::to_string(requests), "v");
    const auto outcome = repository.apply({{{key, edit.finish()}}, records}, source);
    ASSERT_TRUE(outcome && outcome->applied == crdt::Applied::kApplied);
  }

  Missed missed_since(std::uint64_t cursor) {
    return gossip::missed_since(repository, cursor, kRequester);
  }

  node::MemoryStore store;
  crdt::Transaction& txn = store.begin();
  crdt::Repository repository;
  std::uint64_t requests = 0;
};

TEST_F(MissedTest, ListsLocalWritesAfterTheCursorWithTheVersionAtTheCursor) {
  write("k", kEarlierEpoch);
  write("k", kThirdPeerEpoch, {}, {kThirdPeerEpoch, 5});
  const std::uint64_t cursor = repository.head();
  write("k", kEarlierEpoch, {{"tone", "1"}});
  write("new", kEarlierEpoch);
  repository.begin_epoch(kCurrentEpoch);
  write("k", kCurrentEpoch, {{"ttwo", "2"}});
  const Missed missed = missed_since(cursor);
  EXPECT_THAT(missed.rows, ElementsAre(cursor + 1, cursor + 2, cursor + 3));
  ASSERT_EQ(missed.want.documents.size(), 2u);
  EXPECT_EQ(missed.want.documents[0].key, "k");
  EXPECT_EQ(missed.want.documents[0].version,
            (VersionVector{{kEarlierEpoch, 1}, {kThirdPeerEpoch, 1}}));
  EXPECT_EQ(missed.want.documents[1].version, VersionVector());
  EXPECT_THAT(missed.want.records, ElementsAre("tone", "ttwo"));
}

TEST_F(MissedTest, ExcludesDocumentsThatAnotherPeerAlsoWrote) {
  write("shared", kEarlierEpoch);
  const std::uint64_t cursor = repository.head();
  write("shared", kEarlierEpoch);
  write("own", kEarlierEpoch);
  write("shared", kThirdPeerEpoch, {}, {kThirdPeerEpoch, 5});
  const Missed missed = missed_since(cursor);
  EXPECT_THAT(missed.rows, ElementsAre(cursor + 2));
  ASSERT_EQ(missed.want.documents.size(), 1u);
  EXPECT_EQ(missed.want.documents[0].key, "own");
}

TEST_F(MissedTest, TreatsChangesFromTheReceiverAsHeldByIt) {
  write("k", kEarlierEpoch);
  const std::uint64_t cursor = repository.head();
  write("k", kRequester, {}, {kRequester, 9});
  write("k", kEarlierEpoch);
  const Missed missed = missed_since(cursor);
  ASSERT_EQ(missed.want.documents.size(), 1u);
  EXPECT_EQ(missed.want.documents[0].version, (VersionVector{{kEarlierEpoch, 1}, {kRequester, 1}}));
}

TEST_F(MissedTest, IsEmptyIfALogRowWasDeleted) {
  write("k", kEarlierEpoch);
  const std::uint64_t cursor = repository.head();
  write("k", kEarlierEpoch);
  write("k", kEarlierEpoch);
  txn.erase(crdt::keyspace::log(cursor + 1));  // As the daily scrub does with superseded rows.
  crdt::Repository again;
  again.use(txn);
  ASSERT_TRUE(again.open());
  const Missed missed = gossip::missed_since(again, cursor, kRequester);
  EXPECT_THAT(missed.rows, IsEmpty());
  EXPECT_THAT(missed.want.documents, IsEmpty());
}

TEST_F(MissedTest, IsEmptyBeyondTheRowLimit) {
  for (std::size_t i = 0; i <= Missed::kRowsMax; ++i) write("k", kEarlierEpoch);
  EXPECT_THAT(missed_since(0).rows, IsEmpty());
  EXPECT_EQ(missed_since(1).rows.size(), Missed::kRowsMax);
}

}  // namespace
