#include "crdt/repository/stored_document.h"

#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

#include "crdt/base/byte_io.h"
#include "crdt/codec/codec.h"
#include "crdt/document/edit.h"
#include "crdt/document/idempotency_marker.h"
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

struct RowsRepository {
  explicit RowsRepository(std::uint64_t epoch) : self{epoch} {
    repository.use(store.begin());
    EXPECT_TRUE(repository.open());
    repository.begin_epoch(self);
  }

  void write(const std::string& path, const std::string& value, std::uint64_t request) {
    const crdt::Document& held = **repository.document("k");
    crdt::Edit edit(held, self, {{9, request}, "U1"}, {1}, repository.previous_version("k"));
    edit.write(path, value);
    EXPECT_TRUE(repository.apply({{{"k", edit.finish()}}, {}}));
  }

  // Returns the rows of all documents.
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

// Writes and overwrites a few tasks, and adds idempotency markers.
void write_sample(RowsRepository& local, std::uint64_t seed) {
  tests::SeededChoices choices(seed);
  for (std::uint64_t i = 1; i < 40; ++i) {
    const std::string task = "t/" + std::to_string(choices.below(6));
    const std::string field = choices.below(2) == 0 ? "/core" : "/text";
    const bool marker = choices.below(3) == 0;
    local.write(marker ? crdt::marker_path({9, i}) : task + field, marker ? "7" : "value", i);
  }
}

TEST(StoredDocument, ImportingAndMergingGiveTheSameRows) {
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    RowsRepository from(1);
    write_sample(from, seed);
    const auto bytes = from.repository.export_rows("k");
    ASSERT_TRUE(bytes && *bytes);
    const auto stored = StoredDocument::read(**bytes);
    ASSERT_TRUE(stored) << stored.error().message;
    EXPECT_TRUE(stored->has_local_layout());
    const crdt::Document& document = **from.repository.document("k");
    EXPECT_EQ(stored->fragment(), document.fragment({}));
    EXPECT_EQ(stored->leaf_sum(), document.leaf_sum());

    RowsRepository adopts(2);
    RowsRepository merges(2);
    EXPECT_EQ(adopts.repository.import_rows("k", *stored, {1}), 1u);
    EXPECT_TRUE(merges.repository.merge("k", stored->fragment(), {1}));
    EXPECT_EQ(adopts.rows(), merges.rows());
    EXPECT_EQ(adopts.repository.digest(), merges.repository.digest());
    EXPECT_EQ(**adopts.repository.document("k"), document);
  }
}

TEST(StoredDocument, IsNotImportedOverAnExistingDocument) {
  RowsRepository from(1);
  write_sample(from, 1);
  const Bytes bytes = **from.repository.export_rows("k");
  const auto stored = StoredDocument::read(bytes);
  RowsRepository other(2);
  other.write("t/1/text", "mine", 1);
  EXPECT_EQ(other.repository.import_rows("k", *stored, {1}), 0u);
  EXPECT_EQ(*from.repository.export_rows("nobody's"), std::nullopt);
}

// The scrub repairs such rows from the cache. A peer's copy could lack the latest writes.
TEST(StoredDocument, ACorruptRowOfACachedDocumentIsNotRequestedFromPeers) {
  RowsRepository local(1);
  write_sample(local, 1);
  auto [row, value] = *local.rows().rbegin();
  value.back() = static_cast<char>(value.back() ^ 1);
  ASSERT_TRUE(local.store.commit());
  crdt::Transaction& txn = local.store.begin();
  txn.put(row, value);
  local.repository.use(txn);
  EXPECT_EQ(*local.repository.export_rows("k"), std::nullopt);
  EXPECT_TRUE(local.repository.repairs().documents().empty());
}

// Encodes a StoredDocument with one row under an arbitrary name.
Bytes document_of(const crdt::VersionVector& version, const Bytes& name,
                  const std::vector<crdt::Leaf>& leaves) {
  crdt::ByteWriter out;
  out.length_prefixed(encode(crdt::DocumentHeader{0, version}));
  return out.length_prefixed(Bytes(1, '\0') + name)
      .length_prefixed(crdt::encode_leaves(leaves))
      .take();
}

TEST(StoredDocument, RowsWithAnotherLayoutMustBeMerged) {
  const crdt::Leaf leaf{"t/1/text", {{1}, 1}, {1}, {{9, 1}, "U1"}, "value"};
  const Bytes elsewhere = document_of({{{1}, 1}}, "t/2", {leaf});
  const auto stored = StoredDocument::read(elsewhere);
  ASSERT_TRUE(stored);
  EXPECT_FALSE(stored->has_local_layout());
  EXPECT_EQ(stored->fragment().fresh, std::vector{leaf});
  RowsRepository local(2);
  EXPECT_EQ(local.repository.import_rows("k", *stored, {1}), 0u);
}

TEST(StoredDocument, RejectsAnInvalidDocument) {
  const crdt::Leaf leaf{"t/1/text", {{1}, 1}, {1}, {{9, 1}, "U1"}, "value"};
  crdt::Leaf again = leaf;
  again.path = "t/1/zone";
  EXPECT_TRUE(StoredDocument::read(document_of({{{1}, 1}}, "t/1", {leaf})));
  EXPECT_FALSE(StoredDocument::read(document_of({{{2}, 1}}, "t/1", {leaf})));  // Not covered.
  // A duplicate dot.
  EXPECT_FALSE(StoredDocument::read(document_of({{{1}, 1}}, "t/1", {leaf, again})));
  const crdt::VersionVector beyond{{{1}, crdt::kCounterMax + 1}};
  EXPECT_FALSE(StoredDocument::read(document_of(beyond, "t/1", {leaf})));
  const Bytes whole = document_of({{{1}, 1}}, "t/1", {leaf});
  int taken = 0;
  for (std::size_t size = 0; size < whole.size(); ++size) {
    const Bytes part = whole.substr(0, size);
    if (StoredDocument::read(part)) ++taken;
  }
  EXPECT_EQ(taken, 1);  // The header alone is a valid document without leaves.
  EXPECT_FALSE(StoredDocument::read(whole + whole));
}

// A row stores a repeated path once, but messages and memory hold it for each leaf. A peer that
// accepted such a document could never send it on.
TEST(StoredDocument, RejectsRowsThatExpandBeyondTheSizeLimit) {
  const std::string path = "t/1/" + std::string(250, 'x');
  const auto with = [&](std::uint64_t leaves) {
    std::vector<crdt::Leaf> group;
    for (std::uint64_t i = 1; i <= leaves; ++i)
      group.push_back({path, {{1}, i}, {1}, {{9, i}, ""}, ""});
    crdt::DocumentHeader header;
    header.version.advance({1}, leaves);
    crdt::ByteWriter out;
    out.length_prefixed(crdt::encode(header));
    out.length_prefixed(Bytes(1, '\0') + "t/1").length_prefixed(crdt::encode_leaves(group));
    const Bytes bytes = out.take();
    const auto read = StoredDocument::read(bytes);
    return read ? "" : read.error().message;
  };
  EXPECT_EQ(with(20'000), "");
  EXPECT_EQ(with(45'000), "it exceeds the document size limit");
}

// The repair of a corrupt record must finish without a restart when the last awaited peer is
// removed.
TEST(RepositoryRepair, DoesNotWaitForARemovedPeer) {
  RowsRepository local(1);
  EXPECT_TRUE(local.repository.apply({{}, {{"t1", "v"}}}));
  ASSERT_TRUE(local.store.commit());
  crdt::Transaction& txn = local.store.begin();
  txn.put(crdt::keyspace::record("t1"), "rubbish");
  local.repository.use(txn);
  EXPECT_FALSE(local.repository.record("t1"));
  local.repository.repairs().receive_record_miss("t1", "b", {"b", "c"});
  EXPECT_FALSE(local.repository.repairs().records().empty());
  local.repository.repairs().reconsider({"b"});
  EXPECT_TRUE(local.repository.repairs().records().empty());
  EXPECT_EQ(local.repository.repairs().counts().lost, 1u);
}

}  // namespace
