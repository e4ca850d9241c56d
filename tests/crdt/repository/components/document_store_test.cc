#include "crdt/repository/components/document_store.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <functional>
#include <map>

#include "crdt/repository/keyspace.h"
#include "tests/crdt/repository/components/fixture.h"

namespace {

class DocumentStoreTest : public tests::ComponentTest {
 protected:
  DocumentStoreTest() {
    corruption.begin_epoch(txn, tests::kOwnEpoch);
    documents.read_from(txn);
  }

  bool write(const std::string& key, const std::string& path, std::uint64_t seq) {
    crdt::CachedDocument& entry = *documents.load(txn, key).value();
    const crdt::Delta delta = tests::delta_writing(entry.document, path, "v");
    return documents.apply(txn, key, entry, delta, tests::kOwnEpoch, seq).has_value();
  }

  crdt::CorruptionTracker corruption;
  crdt::DigestTracker digest;
  crdt::DocumentStore documents{corruption, digest, {}};
};

TEST_F(DocumentStoreTest, AWriteReachesTheRowsAndTheDigest) {
  ASSERT_TRUE(write("k", "t/0/text", 4));
  ASSERT_TRUE(write("k", "t/1/text", 5));
  const crdt::LoadedDocument stored = crdt::read_document(txn, "k").value();
  EXPECT_EQ(stored.document, tests::document_with(2));
  EXPECT_EQ(stored.seq, 5U);
  EXPECT_EQ(digest.digest(), (crdt::StoreDigest{1, 0, crdt::document_hash("k", stored.document)}));
}

TEST_F(DocumentStoreTest, OnlyLoadFillsTheCache) {
  const crdt::Document document = tests::document_with(2);
  crdt::replace_document(txn, "k", document, 3);
  EXPECT_EQ(documents.copy(txn, "k").value(), document);
  EXPECT_EQ(documents.version(txn, "k").value(), document.version());
  EXPECT_EQ(documents.last_seq(txn, "k").value(), 3U);
  EXPECT_EQ(documents.fragment(txn, "k", {}).value().fresh.size(), 2U);
  EXPECT_EQ(documents.cached("k"), nullptr);
  ASSERT_TRUE(documents.load(txn, "k"));
  EXPECT_NE(documents.cached("k"), nullptr);
}

TEST_F(DocumentStoreTest, OneCorruptRowMakesTheWholeDocumentUnreadable) {
  crdt::replace_document(txn, "k", tests::document_with(2), 1);
  corrupt(crdt::keyspace::document_group("k", "t/1"));
  EXPECT_TRUE(documents.version(txn, "k"));
  EXPECT_FALSE(documents.load(txn, "k"));
  EXPECT_FALSE(documents.version(txn, "k"));
  EXPECT_FALSE(documents.export_rows(txn, "k"));
  EXPECT_EQ(corruption.counts().found, 1U);
}

TEST_F(DocumentStoreTest, VerifyRewritesCorruptRowsFromTheCache) {
  ASSERT_TRUE(write("k", "t/0/text", 1));
  const auto before = store.contents();
  corrupt(crdt::keyspace::document_group("k", "t/0"));
  EXPECT_EQ(documents.export_rows(txn, "k").value(), std::nullopt);
  EXPECT_TRUE(documents.verify(txn, "k"));
  EXPECT_EQ(store.contents(), before);
  EXPECT_EQ(corruption.counts().repaired, 1U);
}

TEST_F(DocumentStoreTest, ExportedRowsAreImportedOnlyUnderANewKey) {
  crdt::replace_document(txn, "k", tests::document_with(3), 1);
  const crdt::Bytes rows = documents.export_rows(txn, "k").value().value_or("");
  const crdt::StoredDocument stored = crdt::StoredDocument::read(rows).value();
  EXPECT_FALSE(documents.import_rows(txn, "k", stored, 2));
  ASSERT_TRUE(documents.import_rows(txn, "new", stored, 2));
  EXPECT_EQ(documents.copy(txn, "new").value(), tests::document_with(3));
  EXPECT_EQ(digest.digest().hash, crdt::document_hash("new", tests::document_with(3)));
}

TEST_F(DocumentStoreTest, ListsKeysByPrefixInPages) {
  for (const char* key : {"a/1", "b/1", "b/2", "b/3", "c/1"}) {
    crdt::replace_document(txn, key, tests::document_with(2), 1);
  }
  EXPECT_THAT(documents.keys(txn, "b/", "", 2), testing::ElementsAre("b/1", "b/2"));
  EXPECT_THAT(documents.keys(txn, "b/", "b/2", 2), testing::ElementsAre("b/3"));
}

TEST_F(DocumentStoreTest, EveryKindOfWriteEndsARememberedMiss) {
  const crdt::Document document = tests::document_with(1);
  crdt::replace_document(txn, "source", document, 1);
  const crdt::Bytes rows = documents.export_rows(txn, "source").value().value();
  const std::map<std::string, std::function<void(const std::string&)>> writes{
      {"apply", [&](const std::string& key) { write(key, "t/0/text", 2); }},
      {"replace",
       [&](const std::string& key) {
         documents.replace(txn, key, *documents.load(txn, key).value(), document, 2);
       }},
      {"rewrite", [&](const std::string& key) { documents.rewrite(txn, key, document, 2); }},
      {"import", [&](const std::string& key) {
         EXPECT_TRUE(documents.import_rows(txn, key, crdt::StoredDocument::read(rows).value(), 2));
       }}};
  for (const auto& [name, create] : writes) {
    const std::string key = name + "~2";
    for (const std::string& prefix : {name, name + '~', key}) {
      ASSERT_THAT(documents.keys(txn, prefix, "", 9), testing::IsEmpty());
    }
    ASSERT_TRUE(documents.version(txn, key).value().empty());
    create(key);
    if (documents.cached(key) != nullptr) documents.evict(key);
    for (const std::string& prefix : {name, name + '~', key}) {
      EXPECT_THAT(documents.keys(txn, prefix, "", 9), testing::ElementsAre(key));
    }
    EXPECT_EQ(documents.version(txn, key).value(), document.version()) << name;
  }
}

TEST_F(DocumentStoreTest, AnEmptyPageDoesNotHideEarlierKeys) {
  ASSERT_TRUE(write("b/1", "t/0/text", 1));
  EXPECT_THAT(documents.keys(txn, "b/", "b/1", 9), testing::IsEmpty());
  EXPECT_THAT(documents.keys(txn, "b/", "", 0), testing::IsEmpty());
  EXPECT_THAT(documents.keys(txn, "b/", "", 9), testing::ElementsAre("b/1"));
}

}  // namespace
