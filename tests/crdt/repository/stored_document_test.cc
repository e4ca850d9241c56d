#include "crdt/repository/stored_document.h"

#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

#include "crdt/base/byte_io.h"
#include "crdt/codec/codec.h"
#include "crdt/document/edit.h"
#include "crdt/document/handled_mark.h"
#include "crdt/repository/document_rows.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "node/engine/memory_store.h"
#include "tests/support/crdt/choices.h"

namespace {

using crdt::Bytes;
using crdt::ReplicaId;
using crdt::Repository;
using crdt::StoredDocument;

struct StoredShelf {
  explicit StoredShelf(std::uint64_t run) : self{run} {
    repository.use(store.begin());
    EXPECT_TRUE(repository.open());
    repository.begin_run(self);
  }

  void write(const std::string& path, const std::string& value, std::uint64_t request) {
    const crdt::Document& held = **repository.document("k");
    crdt::Edit edit(held, self, {{9, request}, "U1"}, {1}, repository.previous_context("k"));
    edit.write(path, value);
    EXPECT_TRUE(repository.apply({{{"k", edit.finish()}}, {}}));
  }

  // What is stored of documents.
  std::map<Bytes, Bytes> rows() {
    std::map<Bytes, Bytes> all;
    repository.use(store.commit() ? store.begin() : store.begin());
    for (const auto& [key, value] : store.contents()) {
      if (key.front() == 'd') all.emplace(key, value);
    }
    return all;
  }

  ReplicaId self;
  node::MemoryStore store;
  Repository repository;
};

// Some tasks, some marks, something removed.
void live(StoredShelf& shelf, std::uint64_t seed) {
  tests::SeededChoices choices(seed);
  for (std::uint64_t i = 1; i < 40; ++i) {
    const std::string task = "t/" + std::to_string(choices.below(6));
    const std::string field = choices.below(2) == 0 ? "/core" : "/text";
    const bool mark = choices.below(3) == 0;
    shelf.write(mark ? crdt::handled_path({9, i}) : task + field, mark ? "7" : "value", i);
  }
}

TEST(StoredDocument, IsTheSameWhetherItIsAdoptedOrMerged) {
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    StoredShelf from(1);
    live(from, seed);
    const auto bytes = from.repository.stored("k");
    ASSERT_TRUE(bytes && *bytes);
    const auto stored = StoredDocument::read(**bytes);
    ASSERT_TRUE(stored) << stored.error().message;
    EXPECT_TRUE(stored->as_here());
    const crdt::Document& document = **from.repository.document("k");
    EXPECT_EQ(stored->fragment(), document.fragment({}));
    EXPECT_EQ(stored->leaf_sum(), document.leaf_sum());

    StoredShelf adopts(2);
    StoredShelf merges(2);
    EXPECT_EQ(adopts.repository.adopt("k", *stored, {1}), 1u);
    EXPECT_TRUE(merges.repository.merge("k", stored->fragment(), {1}));
    EXPECT_EQ(adopts.rows(), merges.rows());
    EXPECT_EQ(adopts.repository.digest(), merges.repository.digest());
    EXPECT_EQ(**adopts.repository.document("k"), document);
  }
}

TEST(StoredDocument, IsNotAdoptedWhereSomethingOfItIsHeld) {
  StoredShelf from(1);
  live(from, 1);
  const Bytes bytes = **from.repository.stored("k");
  const auto stored = StoredDocument::read(bytes);
  StoredShelf other(2);
  other.write("t/1/text", "mine", 1);
  EXPECT_EQ(other.repository.adopt("k", *stored, {1}), 0u);
  EXPECT_EQ(*from.repository.stored("nobody's"), std::nullopt);
}

// The walk heals such rows from memory; peers would bring a former state of what is written to.
TEST(StoredDocument, ADamagedRowOfWhatIsInMemoryIsNotAskedOfPeers) {
  StoredShelf shelf(1);
  live(shelf, 1);
  auto [row, value] = *shelf.rows().rbegin();
  value.back() = static_cast<char>(value.back() ^ 1);
  ASSERT_TRUE(shelf.store.commit());
  crdt::Transaction& txn = shelf.store.begin();
  txn.put(row, value);
  shelf.repository.use(txn);
  EXPECT_EQ(*shelf.repository.stored("k"), std::nullopt);
  EXPECT_TRUE(shelf.repository.damages().empty());
}

// A row as a peer might lay it out.
Bytes document_of(const crdt::VersionVector& context, const Bytes& name,
                  const std::vector<crdt::Leaf>& leaves) {
  crdt::ByteWriter out;
  out.short_run(encode(crdt::DocumentHeader{0, context}));
  return out.short_run(Bytes(1, '\0') + name).short_run(crdt::encode_leaves(leaves)).take();
}

TEST(StoredDocument, RowsThatLieOtherwiseThanHereAreMerged) {
  const crdt::Leaf leaf{"t/1/text", {{1}, 1}, {1}, {{9, 1}, "U1"}, "value"};
  const Bytes elsewhere = document_of({{{1}, 1}}, "t/2", {leaf});
  const auto stored = StoredDocument::read(elsewhere);
  ASSERT_TRUE(stored);
  EXPECT_FALSE(stored->as_here());
  EXPECT_EQ(stored->fragment().fresh, std::vector{leaf});
  StoredShelf shelf(2);
  EXPECT_EQ(shelf.repository.adopt("k", *stored, {1}), 0u);
}

TEST(StoredDocument, WhatNoDocumentCanBeIsRefused) {
  const crdt::Leaf leaf{"t/1/text", {{1}, 1}, {1}, {{9, 1}, "U1"}, "value"};
  crdt::Leaf again = leaf;
  again.path = "t/1/zone";
  EXPECT_TRUE(StoredDocument::read(document_of({{{1}, 1}}, "t/1", {leaf})));
  EXPECT_FALSE(StoredDocument::read(document_of({{{2}, 1}}, "t/1", {leaf})));  // Not covered.
  EXPECT_FALSE(StoredDocument::read(document_of({{{1}, 1}}, "t/1", {leaf, again})));  // One dot.
  const crdt::VersionVector beyond{{{1}, crdt::kCounterMax + 1}};
  EXPECT_FALSE(StoredDocument::read(document_of(beyond, "t/1", {leaf})));
  const Bytes whole = document_of({{{1}, 1}}, "t/1", {leaf});
  int taken = 0;
  for (std::size_t size = 0; size < whole.size(); ++size) {
    const Bytes part = whole.substr(0, size);
    if (StoredDocument::read(part)) ++taken;
  }
  EXPECT_EQ(taken, 1);  // The header alone: all of it was removed.
  EXPECT_FALSE(StoredDocument::read(whole + whole));
}

// Stored leaves of one path name it once; in messages and in memory each has its own. Whoever took
// such a document could never pass it on.
TEST(StoredDocument, IsRefusedWhereItsLeavesAreLargerThanItsRow) {
  const std::string path = "t/1/" + std::string(250, 'x');
  const auto with = [&](std::uint64_t leaves) {
    std::vector<crdt::Leaf> group;
    for (std::uint64_t i = 1; i <= leaves; ++i)
      group.push_back({path, {{1}, i}, {1}, {{9, i}, ""}, ""});
    crdt::DocumentHeader header;
    header.context.advance({1}, leaves);
    crdt::ByteWriter out;
    out.short_run(crdt::encode(header));
    out.short_run(Bytes(1, '\0') + "t/1").short_run(crdt::encode_leaves(group));
    const Bytes bytes = out.take();
    const auto read = StoredDocument::read(bytes);
    return read ? "" : read.error().message;
  };
  EXPECT_EQ(with(20'000), "");
  EXPECT_EQ(with(45'000), "it exceeds the document size limit");
}

// A damaged record waited for a peer that was removed: only a restart ended that.
TEST(RepositoryDamage, WhoLeftForGoodIsNotWaitedFor) {
  StoredShelf shelf(1);
  EXPECT_TRUE(shelf.repository.apply({{}, {{"t1", "v"}}}));
  ASSERT_TRUE(shelf.store.commit());
  crdt::Transaction& txn = shelf.store.begin();
  txn.put(crdt::keyspace::record("t1"), "rubbish");
  shelf.repository.use(txn);
  EXPECT_FALSE(shelf.repository.record("t1"));
  shelf.repository.heal_record_without("t1", "b", {"b", "c"});
  EXPECT_FALSE(shelf.repository.damaged_records().empty());
  shelf.repository.judge_damages({"b"});
  EXPECT_TRUE(shelf.repository.damaged_records().empty());
  EXPECT_EQ(shelf.repository.damage_counts().lost, 1u);
}

}  // namespace
