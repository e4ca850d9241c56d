// A record is absent as soon as the cutoff passes it, and purging its row has no visible effect.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>

#include "crdt/document/edit.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "node/engine/memory_store.h"

namespace {

using crdt::Applied;
using crdt::Bytes;
using crdt::RecordOrigin;
using crdt::Repository;
using crdt::WallTime;
using namespace std::chrono_literals;

// The first byte of a value is its time in seconds, and the rest is its document key. A record with
// an empty value never expires.
std::optional<RecordOrigin> origin_in(crdt::BytesView, crdt::BytesView value) {
  if (value.empty()) return std::nullopt;
  return RecordOrigin{WallTime(std::chrono::seconds(static_cast<unsigned char>(value.front()))),
                      crdt::document_id(value.substr(1))};
}

struct RepositoryRetention : testing::Test {
  RepositoryRetention() { open({1}); }

  void open(crdt::ReplicaId epoch) {
    repository = std::make_unique<Repository>(Repository::OnInsert(), origin_in);
    repository->use(store.begin());
    EXPECT_TRUE(repository->open());
    repository->begin_epoch(epoch);
  }

  void reopen(crdt::ReplicaId epoch) {
    EXPECT_TRUE(store.commit());
    open(epoch);
  }

  Applied insert(const std::string& key, char second, const std::string& document = "d") {
    const auto outcome = repository->apply({{}, {{key, Bytes(1, second) + document}}});
    EXPECT_TRUE(outcome);
    return outcome->applied;
  }

  template <class Move>
  crdt::Change moved(Move move) {
    const std::string key(crdt::kCutoffKey);
    const auto document = repository->document(key);
    crdt::Edit edit(**document, repository->epoch(), {{0, ++requests}, "U1"}, {1},
                    repository->previous_version(key));
    move(edit);
    return {{{key, edit.finish()}}, {}};
  }

  void move_to(std::chrono::seconds second) {
    const auto move = [&](crdt::Edit& edit) { crdt::advance_cutoff(edit, WallTime(second)); };
    EXPECT_TRUE(repository->apply(moved(move)));
  }

  void move_of(const std::string& document, std::chrono::seconds second) {
    const auto move = [&](crdt::Edit& edit) {
      crdt::advance_document_cutoff(edit, document, WallTime(second));
    };
    EXPECT_TRUE(repository->apply(moved(move)));
  }

  void scrub(std::size_t rows = 2) {
    while (!repository->scrub().step(rows)) {
    }
  }

  bool holds(const std::string& key) { return repository->record(key)->has_value(); }

  std::vector<Bytes> scanned() {
    std::vector<Bytes> keys;
    EXPECT_TRUE(repository->scan_records({}, [&](crdt::BytesView key, crdt::BytesView) {
      keys.emplace_back(key);
      return true;
    }));
    return keys;
  }

  node::MemoryStore store;
  std::unique_ptr<Repository> repository;
  std::uint64_t requests = 0;
};

TEST_F(RepositoryRetention, RecordsExpireAsSoonAsTheCutoffPassesThem) {
  insert("old", 10);
  insert("young", 20);
  ASSERT_TRUE(repository->apply({{}, {{"for ever", ""}}}));
  move_to(15s);
  EXPECT_FALSE(holds("old"));
  EXPECT_TRUE(holds("young"));
  EXPECT_TRUE(holds("for ever"));
  EXPECT_THAT(scanned(), testing::ElementsAre("for ever", "young"));
}

// Otherwise the digest would include expired records until the regular scrub, five minutes after
// startup.
TEST_F(RepositoryRetention, ADueScrubStaysDueAfterARestart) {
  insert("old", 10);
  insert("young", 20);
  scrub();
  move_to(15s);
  reopen({2});
  EXPECT_TRUE(repository->scrub().due());
  EXPECT_FALSE(repository->digest_known());
  scrub();
  EXPECT_EQ(repository->digest().records, 1U);
  reopen({3});
  EXPECT_FALSE(repository->scrub().due()) << "once is enough";
  EXPECT_TRUE(repository->digest_known());
}

TEST_F(RepositoryRetention, ACutoffChangeDuringAScrubIsRecountedAfterARestart) {
  for (const char* key : {"a", "b", "c", "d"}) insert(key, 10);
  move_to(5s);
  EXPECT_FALSE(repository->scrub().step(2));
  move_to(15s);
  scrub();
  reopen({2});
  EXPECT_TRUE(repository->scrub().due());
  scrub();
  EXPECT_EQ(repository->digest().records, 0U);
}

TEST_F(RepositoryRetention, IgnoresInvalidDocumentKeys) {
  const auto apply = [&](const std::string& key) {
    EXPECT_TRUE(repository->apply(
        moved([&](crdt::Edit& edit) { advance_document_cutoff(edit, key, WallTime(9s)); })));
  };
  for (const std::string& key : {std::string("a\0b", 3), std::string(), std::string(201, 'k')}) {
    apply(key);
  }
  EXPECT_TRUE(repository->cutoff().documents().empty());
  apply("d");
  EXPECT_EQ(repository->cutoff().documents().size(), 1U);
}

TEST_F(RepositoryRetention, RejectsAnExpiredRecord) {
  move_to(15s);
  EXPECT_EQ(insert("old", 10), Applied::kDuplicate);
  EXPECT_EQ(insert("edge", 15), Applied::kApplied);
  EXPECT_FALSE(holds("old"));
}

TEST_F(RepositoryRetention, RejectsARecordThatItsOwnChangeExpires) {
  crdt::Change change = moved([](crdt::Edit& edit) { crdt::advance_cutoff(edit, WallTime(15s)); });
  change.records = {{"old", Bytes(1, 10)}, {"young", Bytes(1, 20)}};
  ASSERT_TRUE(repository->apply(change));
  EXPECT_THAT(scanned(), testing::ElementsAre("young"));
}

TEST_F(RepositoryRetention, AScrubPurgesAndCountsExpiredRecords) {
  insert("old", 10);
  insert("older", 9);
  insert("young", 20);
  scrub();
  EXPECT_EQ(repository->scrub().oldest_record(), WallTime(9s));
  move_to(15s);
  EXPECT_FALSE(repository->scrub().counted());
  EXPECT_TRUE(repository->scrub().due());
  scrub();
  EXPECT_EQ(repository->scrub().purged_records(), 2u);
  EXPECT_EQ(repository->scrub().oldest_record(), WallTime(20s));
  ASSERT_TRUE(store.commit());
  EXPECT_FALSE(store.contents().contains(crdt::keyspace::record("old")));
  EXPECT_FALSE(store.contents().contains(crdt::keyspace::record("older")));
  EXPECT_TRUE(store.contents().contains(crdt::keyspace::record("young")));
}

TEST_F(RepositoryRetention, AScrubStepErasesNoMoreRowsThanItReads) {
  constexpr std::size_t kRecords = 100;
  for (std::size_t i = 0; i < kRecords; ++i) insert("old" + std::to_string(i), 10);
  move_to(15s);
  std::uint64_t purged = 0;
  while (!repository->scrub().step(7)) {
    EXPECT_LE(repository->scrub().purged_records() - purged, 7u);
    purged = repository->scrub().purged_records();
  }
  EXPECT_EQ(repository->scrub().purged_records(), kRecords);
}

TEST_F(RepositoryRetention, AfterAScrubTheDigestExcludesExpiredRecords) {
  insert("young", 20);
  const auto move = moved([](crdt::Edit& edit) { crdt::advance_cutoff(edit, WallTime(15s)); });

  node::MemoryStore other;
  Repository without(Repository::OnInsert(), origin_in);
  without.use(other.begin());
  ASSERT_TRUE(without.open());
  without.begin_epoch({7});
  ASSERT_TRUE(without.apply({{}, {{"young", Bytes(1, 20) + "d"}}}));
  ASSERT_TRUE(without.apply(move));

  insert("old", 10);
  scrub();
  ASSERT_TRUE(repository->apply(move));
  scrub();
  EXPECT_TRUE(repository->scrub().counted());
  EXPECT_EQ(repository->digest(), without.digest());
  reopen({2});
  EXPECT_EQ(repository->digest(), without.digest());  // The log has the new digest.
}

TEST_F(RepositoryRetention, ARestartDuringAPurgeGivesTheSameResult) {
  for (int i = 0; i < 20; ++i) insert("old" + std::to_string(i), 10);
  insert("young", 20);
  move_to(15s);
  ASSERT_FALSE(repository->scrub().step(9));  // Purges some rows without updating the digest.
  reopen({2});
  EXPECT_THAT(scanned(), testing::ElementsAre("young"));
  EXPECT_EQ(insert("old1", 10), Applied::kDuplicate);
  scrub();
  const crdt::StoreDigest digest = repository->digest();
  EXPECT_EQ(digest.records, 1u);
  reopen({3});
  scrub();
  EXPECT_EQ(repository->digest(), digest);
}

TEST_F(RepositoryRetention, ACutoffChangeDuringAScrubMakesAnotherDue) {
  for (char i = 0; i < 10; ++i) insert("old" + std::to_string(i), 10);
  scrub();
  ASSERT_FALSE(repository->scrub().step(13));  // Counts some of the records.
  move_to(15s);
  scrub();
  EXPECT_FALSE(repository->scrub().counted());
  scrub();
  EXPECT_TRUE(repository->scrub().counted());
  EXPECT_EQ(repository->digest().records, 0u);
}

TEST_F(RepositoryRetention, TheCutoffNeverDecreases) {
  move_to(15s);
  move_to(5s);
  EXPECT_EQ(repository->cutoff().before(), WallTime(15s));
  reopen({2});
  move_to(20s);
  EXPECT_EQ(repository->cutoff().before(), WallTime(20s));
}

TEST_F(RepositoryRetention, ADocumentCutoffExpiresOnlyThatDocumentsOlderRecords) {
  insert("c1 old", 10, "channel/T/C1");
  insert("c1 young", 20, "channel/T/C1");
  insert("c2 old", 10, "channel/T/C2");
  move_of("channel/T/C1", 15s);
  EXPECT_THAT(scanned(), testing::ElementsAre("c1 young", "c2 old"));
  EXPECT_EQ(repository->cutoff().of("channel/T/C1"), WallTime(15s));
  EXPECT_EQ(repository->cutoff().of("channel/T/C2"), WallTime());
  reopen({2});
  EXPECT_THAT(scanned(), testing::ElementsAre("c1 young", "c2 old"));
}

TEST_F(RepositoryRetention, IgnoresValuesThatAreNotTimes) {
  insert("old", 10);
  for (const char* value : {"", "soon", "-1", "12x", "99999999999999999999"}) {
    const auto write = [&](crdt::Edit& edit) { edit.write("before", value); };
    ASSERT_TRUE(repository->apply(moved(write)));
  }
  EXPECT_TRUE(repository->cutoff().empty());
  EXPECT_TRUE(holds("old"));
}

TEST_F(RepositoryRetention, TheLatestOfConcurrentCutoffsWins) {
  const auto early = moved([](crdt::Edit& edit) { crdt::advance_cutoff(edit, WallTime(5s)); });
  reopen({2});
  move_to(15s);
  ASSERT_TRUE(repository->apply(early));
  EXPECT_EQ(repository->cutoff().before(), WallTime(15s));
}

}  // namespace
