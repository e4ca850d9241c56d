#include "crdt/repository/repository.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>

#include "crdt/document/edit.h"
#include "crdt/repository/keyspace.h"
#include "node/engine/memory_store.h"
#include "tests/crdt/repository/open_repository.h"
#include "tests/support/case_count.h"
#include "tests/support/crdt/choices.h"

namespace {

using crdt::Applied;
using crdt::Bytes;
using crdt::Change;
using crdt::Cursor;
using crdt::Document;
using crdt::ReplicaId;
using crdt::Repository;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using tests::OpenRepository;

// Computes the expected digest by copying all data into an empty repository.
crdt::StoreDigest recomputed(Repository& from) {
  OpenRepository fresh({99});
  EXPECT_TRUE(from.scan_documents([&](const std::string& key, const Document& document) {
    EXPECT_TRUE(fresh.repository->merge(key, document.fragment({})));
  }));
  EXPECT_TRUE(from.scan_records("", [&](crdt::BytesView key, crdt::BytesView value) {
    EXPECT_TRUE(fresh.repository->apply({{}, {{Bytes(key), Bytes(value)}}}));
    return true;
  }));
  return fresh.repository->digest();
}

TEST(Repository, TheDigestMatchesTheContentAfterAnyHistory) {
  for (std::uint64_t seed = 1; seed <= tests::case_count(10u, 60u); ++seed) {
    tests::SeededChoices choices(seed);
    OpenRepository a({1});
    OpenRepository b({2});
    std::vector<Change> changes;
    std::uint64_t epochs = 10;
    for (int step = 0; step < 60; ++step) {
      OpenRepository& local = choices.percent(50) ? a : b;
      OpenRepository& other = &local == &a ? b : a;
      local.requests += 100;  // Keeps the two stores' request ids apart.
      const std::string key = "k" + std::to_string(choices.below(3));
      if (choices.percent(40)) {
        changes.push_back(local.write(key, "p/" + std::to_string(choices.below(4)), "v"));
      } else if (choices.percent(40) && !changes.empty()) {  // Reorders and duplicates.
        ASSERT_TRUE(local.repository->apply(changes[choices.below(changes.size())]));
      } else if (choices.percent(50)) {
        ASSERT_TRUE(local.repository->merge(key, other.at(key).fragment(local.at(key).version())));
      } else {
        const crdt::StoreDigest before = local.repository->digest();
        local.reopen({++epochs});
        ASSERT_EQ(local.repository->digest(), before);
      }
      ASSERT_EQ(local.repository->digest(), recomputed(*local.repository)) << "seed " << seed;
    }
  }
}

TEST(Repository, DocumentsSurviveReopeningEqual) {
  OpenRepository local;
  for (int i = 0; i < 20; ++i) {
    local.write("k", "t/" + std::to_string(i % 5) + "/text", std::to_string(i));
  }
  const Document before = local.at("k");
  const auto records = local.repository->digest().records;
  local.reopen({2});
  EXPECT_EQ(local.at("k"), before);
  EXPECT_EQ(local.repository->digest().records, records);
  EXPECT_EQ(**local.repository->record("t3"), "2");
  EXPECT_FALSE(*local.repository->record("nothing"));
}

TEST(Repository, RemovingTheLastLeafOfAGroupErasesItsRow) {
  OpenRepository local;
  local.write("k", "t/1/text", "v");
  crdt::Edit edit(local.at("k"), local.epoch, {{0, 9}, "U1"}, {1});
  edit.remove("t/1/text");
  ASSERT_TRUE(local.repository->apply({{{"k", edit.finish()}}, {}}));
  EXPECT_FALSE(local.store.contents().contains(crdt::keyspace::document_group("k", "t/1")));
  local.reopen({2});
  EXPECT_EQ(local.at("k").leaf_count(), 0u);
  EXPECT_EQ(local.at("k").version().of({1}), 2u);
}

TEST(Repository, AGapInTheSecondOfTwoDocumentsLeavesTheFirstAsItWas) {
  OpenRepository writer({1});
  const Change missed = writer.write("b", "p", "1");
  Change both{{writer.edit("a", "p", "2")}, {{"t-both", "v"}}};
  both.deltas.push_back(writer.edit("b", "p", "2"));
  ASSERT_TRUE(writer.repository->apply(both));

  OpenRepository reader({2});
  const auto contents = reader.store.contents();
  EXPECT_EQ(reader.repository->apply(both)->applied, Applied::kGap);
  EXPECT_EQ(reader.store.contents(), contents);
  EXPECT_EQ(reader.repository->digest(), crdt::StoreDigest{});
  EXPECT_THAT(reader.inserted, IsEmpty());
  ASSERT_TRUE(reader.repository->apply(missed));
  EXPECT_EQ(reader.repository->apply(both)->applied, Applied::kApplied);
  EXPECT_EQ(reader.repository->digest(), writer.repository->digest());
}

TEST(Repository, ADuplicateAddsNoRow) {
  OpenRepository local;
  const Change change = local.write("k", "p", "v");
  const auto again = local.repository->apply(change);
  EXPECT_EQ(again->applied, Applied::kDuplicate);
  EXPECT_EQ(again->seq, 0u);
  EXPECT_EQ(local.repository->head(), 1u);
}

TEST(Repository, OnInsertIsCalledOncePerRecord) {
  OpenRepository local;
  const Change change{{}, {{"t1", "v"}, {"t2", "v"}}};
  for (int i = 0; i < 3; ++i) ASSERT_TRUE(local.repository->apply(change));
  EXPECT_THAT(local.inserted, ElementsAre("t1", "t2"));
  local.reopen({2});
  ASSERT_TRUE(local.repository->apply(change));
  EXPECT_EQ(local.inserted.size(), 2u);
}

TEST(Repository, OnInsertIsNotCalledAgainWhenAGreaterValueReplacesARecord) {
  OpenRepository local;
  ASSERT_TRUE(local.repository->apply({{}, {{"t1", "v"}}}));
  ASSERT_TRUE(local.repository->apply({{}, {{"t1", "w"}}}));
  EXPECT_THAT(local.inserted, ElementsAre("t1"));
}

TEST(Repository, OnInsertIsCalledInsideTheTransactionThatInserts) {
  node::MemoryStore store;
  bool inside = false;
  Repository repository([&](const crdt::Record&) { inside = store.in_transaction(); });
  repository.use(store.begin());
  ASSERT_TRUE(repository.apply({{}, {{"t1", "v"}}}));
  EXPECT_TRUE(inside);
}

TEST(Repository, TheGreaterRecordValueWinsInEitherOrder) {
  OpenRepository one;
  OpenRepository two;
  const Change small{{}, {{"t1", "a"}}};
  const Change great{{}, {{"t1", "b"}}};
  for (const Change* change : {&small, &great}) ASSERT_TRUE(one.repository->apply(*change));
  for (const Change* change : {&great, &small}) ASSERT_TRUE(two.repository->apply(*change));
  EXPECT_EQ(**one.repository->record("t1"), "b");
  EXPECT_EQ(one.repository->digest(), two.repository->digest());
}

TEST(Repository, RejectsAFragmentRequestedForANewerVersion) {
  OpenRepository writer({1});
  writer.write("k", "p", "1");
  const auto asked = writer.at("k").version();
  writer.write("k", "p", "2");
  OpenRepository reader({2});
  const auto merged = reader.repository->merge("k", writer.at("k").fragment(asked));
  ASSERT_TRUE(merged);
  EXPECT_TRUE(merged->refused);
  EXPECT_EQ(reader.repository->head(), 0u);
}

TEST(Repository, AFragmentWithoutNewDotsAddsNoLogRow) {
  OpenRepository writer({1});
  const Change change = writer.write("k", "p", "1");
  OpenRepository reader({2});
  ASSERT_TRUE(reader.repository->apply(change));
  const auto merged = reader.repository->merge("k", writer.at("k").fragment({}));
  ASSERT_TRUE(merged && !merged->refused);
  EXPECT_EQ(merged->seq, 0u);
  EXPECT_THAT(merged->change.deltas, IsEmpty());
}

TEST(Repository, ALogRowListsItsItemsAndItsSource) {
  OpenRepository local;
  local.write("k", "p", "1");
  ASSERT_TRUE(local.repository->apply({{}, {{"t9", "v"}}}, Cursor{{5}, 7}));
  std::vector<std::uint64_t> rows;
  ASSERT_TRUE(local.repository->scan_log(0, [&](std::uint64_t seq, const crdt::LogRow& row) {
    rows.push_back(seq);
    crdt::LogRow stored = local.repository->log_row(seq).value();
    stored.touches = row.touches;  // They are only in memory.
    EXPECT_EQ(row, stored);
    return true;
  }));
  EXPECT_THAT(rows, ElementsAre(1, 2));
  EXPECT_THAT(local.repository->log_row(1)->documents, ElementsAre("k"));
  EXPECT_EQ(local.repository->log_row(2)->source, (Cursor{{5}, 7}));
  EXPECT_EQ(local.repository->last_touched("k").value(), 1u);
  EXPECT_EQ(local.repository->last_touched("nothing").value(), 0u);
}

// --- Cursors ---

TEST(Repository, ACursorIsLimitedToItsEpochAndIsZeroForAnUnknownOne) {
  OpenRepository local({1});
  for (int i = 0; i < 5; ++i) local.write("k", "p", "v");
  local.reopen({2});
  local.reopen({3});  // Epoch 2 wrote nothing.
  for (int i = 0; i < 4; ++i) local.write("k", "p", "v");
  Repository& repository = *local.repository;
  EXPECT_EQ(repository.usable({{1}, 3}), 3u);
  EXPECT_EQ(repository.usable({{1}, 8}), 5u);
  EXPECT_EQ(repository.usable({{2}, 5}), 5u);
  EXPECT_EQ(repository.usable({{2}, 7}), 5u);
  EXPECT_EQ(repository.usable({{3}, 8}), 8u);
  EXPECT_EQ(repository.usable({{3}, 99}), 9u);
  EXPECT_EQ(repository.usable({{4}, 3}), 0u);
  local.reopen({4});
  EXPECT_EQ(local.repository->usable({{3}, 99}), 9u);
}

// The order must not depend on the epochs' random ids.
TEST(Repository, EpochsThatBeginAtOneRowKeepTheirStartOrder) {
  OpenRepository local({9});
  local.reopen({5});
  local.reopen({7});
  for (int i = 0; i < 3; ++i) local.write("k", "p", "v");
  EXPECT_EQ(local.repository->usable({{9}, 3}), 0u);
  EXPECT_EQ(local.repository->usable({{5}, 3}), 0u);
  local.reopen({6});
  EXPECT_EQ(local.repository->usable({{7}, 3}), 3u);
  EXPECT_EQ(local.repository->usable({{9}, 3}), 0u);
}

TEST(Repository, CursorsAreKeptPerPeer) {
  OpenRepository local;
  local.repository->cursors().set_peer("peer-1", {{5}, 7});
  local.repository->cursors().set_peer("peer-2", {{6}, 8});
  local.repository->cursors().set_peer("peer-1", {{5}, 9});
  local.reopen({2});
  EXPECT_EQ(local.repository->cursors().peer("peer-1"), (Cursor{{5}, 9}));
  EXPECT_EQ(local.repository->cursors().peer("peer-3"), Cursor{});
  EXPECT_EQ(local.repository->cursors().peers().size(), 2u);
}

// --- Corruption ---

// Flips a bit in every byte of every stored value. Each read must then return the original or an
// error. A corrupt cursor may also read as zero.
TEST(Repository, AFlippedByteIsAnErrorAndNeverAWrongAnswer) {
  OpenRepository local;
  local.write("k", "t/1/text", "disk full");
  local.write("k", "t/2/text", "db down");
  local.repository->cursors().set_peer("peer-1", {{5}, 7});
  const Document document = local.at("k");
  ASSERT_TRUE(local.store.commit());
  const auto contents = local.store.contents();
  std::size_t errors = 0;
  for (const auto& [row, value] : contents) {
    for (std::size_t at = 0; at < value.size(); ++at) {
      node::MemoryStore corrupt = local.store;
      Bytes flipped = value;
      flipped[at] = static_cast<char>(flipped[at] ^ 1);
      crdt::Transaction& txn = corrupt.begin();
      txn.put(row, flipped);
      Repository repository;
      repository.use(txn);
      if (const auto opened = repository.open(); !opened) {
        ++errors;
        EXPECT_THAT(opened.error().message, HasSubstr("log"));
      } else {
        EXPECT_EQ(repository.digest(), local.repository->digest());
      }
      if (const auto read = repository.document("k"); !read) {
        ++errors;
        EXPECT_THAT(read.error().message, HasSubstr("k is damaged"));
      } else {
        ASSERT_EQ(**read, document) << "row " << crdt::to_hex(row) << " byte " << at;
      }
      for (const auto& [key, kept] : {std::pair{"t1", "disk full"}, {"t2", "db down"}}) {
        const auto record = repository.record(key);
        if (!record) ++errors;
        if (record) {
          ASSERT_EQ(**record, kept);
        }
      }
      ASSERT_THAT(repository.cursors().peer("peer-1"), testing::AnyOf(Cursor{}, Cursor{{5}, 7}));
      corrupt.abort();
    }
  }
  EXPECT_GT(errors, 100u);
}

TEST(Repository, AScanSkipsACorruptRecordAndReturnsAnError) {
  OpenRepository local;
  local.write("k", "p", "v");
  local.store.abort();
  local.store.begin().put(crdt::keyspace::record("t0"), "rubbish");
  EXPECT_FALSE(local.repository->scan_records("t", [](auto, auto) { return true; }));
}

TEST(Repository, AMergeLogsItsSourceOnlyIfThatHadTheWholeDocument) {
  constexpr ReplicaId kHolder{9};
  OpenRepository other({2});
  other.write("k", "p", "v");
  OpenRepository local;
  ASSERT_TRUE(local.repository->merge("k", other.at("k").fragment({}), kHolder));
  EXPECT_EQ(local.repository->log_row(1)->source, (Cursor{kHolder, 0}));
  // After a local write, the sender no longer has the whole document.
  local.write("k", "q", "v");
  const auto known = local.at("k").version();
  other.write("k", "r", "v");
  ASSERT_TRUE(local.repository->merge("k", other.at("k").fragment(known), kHolder));
  EXPECT_EQ(local.repository->log_row(3)->source, Cursor{});
}

TEST(Repository, ReadsAVersionWithoutLoadingTheDocument) {
  OpenRepository local;
  EXPECT_TRUE(local.repository->version("k")->empty());
  local.write("k", "p", "v");
  EXPECT_EQ(*local.repository->version("k"), local.at("k").version());
  const auto written = local.at("k").version();
  local.reopen({2});
  EXPECT_EQ(*local.repository->version("k"), written);
}

// Frequent changes to a document, without records, must not grow the log without bound.
TEST(Repository, AScrubPurgesSupersededLogRows) {
  OpenRepository local;
  const auto change = [&](const std::string& key) {
    const auto outcome = local.repository->apply({{local.edit(key, "p", "v")}, {}});
    ASSERT_TRUE(outcome && outcome->applied == Applied::kApplied);
  };
  const auto rows = [&] {
    std::vector<std::uint64_t> seqs;
    EXPECT_TRUE(local.repository->scan_log(0, [&](std::uint64_t seq, const crdt::LogRow&) {
      seqs.push_back(seq);
      return true;
    }));
    return seqs;
  };
  for (int i = 0; i < 1'000; ++i) change("k" + std::to_string(i % 10));
  local.write("with a record", "p", "v");
  change("k0");
  change("with a record");
  local.reopen({2});  // Drops the cached tail of the log.
  while (!local.repository->scrub().step(100)) {
  }
  EXPECT_LE(rows().size(), 10u + 2);  // One per document, and one for the record.
  EXPECT_EQ(local.repository->head(), 1'003u);
  EXPECT_EQ(rows().back(), 1'003u);
  EXPECT_THAT(rows(), testing::Contains(1'001u));
  while (!local.repository->scrub().step(100)) {
  }
  EXPECT_LE(rows().size(), 10u + 2);
  EXPECT_TRUE(local.repository->scrub().counted());
}

TEST(Repository, APushedChangeLosesItsSourceWhenItSupersedesALogRow) {
  OpenRepository local;
  ASSERT_TRUE(local.repository->apply({{local.edit("k", "p", "v")}, {}}));
  const auto pushed = local.edit("k", "q", "v");
  ASSERT_TRUE(local.repository->apply({{pushed}, {}}, {{5}, 7}));
  ASSERT_TRUE(local.repository->apply({{local.edit("other", "p", "v")}, {}}));
  while (!local.repository->scrub().step(100)) {
  }
  EXPECT_FALSE(local.repository->log_row(1));
  EXPECT_EQ(local.repository->log_row(2).value().source, crdt::Cursor());
}

// Concurrent writes of other peers must still fit, and a purge must still be possible.
TEST(Repository, ANearlyFullDocumentAcceptsOnlyRemoteOrShrinkingChanges) {
  OpenRepository local;
  const std::string value(crdt::kValueBytesMax, 'x');
  Applied applied = Applied::kApplied;
  std::size_t count = 0;
  while (applied == Applied::kApplied) {
    applied =
        local.repository->apply({{local.edit("k", std::to_string(count++), value)}, {}})->applied;
  }
  EXPECT_EQ(applied, Applied::kTooLarge);
  EXPECT_LE(local.at("k").estimated_size(), Repository::kOwnBytesMax);
  EXPECT_GT(local.at("k").estimated_size() + 2 * value.size(), Repository::kOwnBytesMax);
  const crdt::Delta others{{}, {{{9}, 1}}, {{"p", {{9}, 1}, {}, {}, value}}, {}};
  EXPECT_EQ(local.repository->apply({{{"k", others}}, {}})->applied, Applied::kApplied);
  crdt::Edit edit(local.at("k"), local.epoch, {{0, 1}, "U1"}, {1},
                  local.repository->previous_version("k"));
  edit.remove("1");
  EXPECT_EQ(local.repository->apply({{{"k", edit.finish()}}, {}})->applied, Applied::kApplied);
}

TEST(Repository, AMergedDocumentIsReadBackFromItsRows) {
  OpenRepository other({2});
  other.write("k", "p", "v");
  OpenRepository local;
  ASSERT_TRUE(local.repository->merge("k", other.at("k").fragment({})));
  EXPECT_EQ(local.at("k"), other.at("k"));  // Not cached by merge(), so read from its rows.
  EXPECT_EQ(*local.repository->fragment("k", {}), other.at("k").fragment({}));
}

}  // namespace
