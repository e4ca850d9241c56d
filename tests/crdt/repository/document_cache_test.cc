// The document cache, observed through a Repository with small limits.
#include "crdt/repository/components/document_cache.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include "crdt/document/edit.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "crdt/types/idempotency.h"
#include "node/engine/memory_store.h"

namespace {

// Counts the rows that are read.
struct RowCounter final : crdt::Transaction {
  explicit RowCounter(crdt::Transaction& inner) : inner(inner) {}

  std::optional<crdt::BytesView> get(crdt::BytesView key) override {
    ++rows;
    return inner.get(key);
  }
  void put(crdt::BytesView key, crdt::BytesView value) override { inner.put(key, value); }
  void erase(crdt::BytesView key) override { inner.erase(key); }
  void scan(crdt::BytesView from, crdt::BytesView to,
            const std::function<bool(crdt::BytesView, crdt::BytesView)>& visit) override {
    inner.scan(from, to, [&](crdt::BytesView key, crdt::BytesView value) {
      ++rows;
      return visit(key, value);
    });
  }
  std::optional<crdt::Bytes> last_key(crdt::BytesView from, crdt::BytesView to) override {
    return inner.last_key(from, to);
  }

  crdt::Transaction& inner;
  std::size_t rows = 0;
};

class DocumentCaching : public testing::Test {
 protected:
  static constexpr crdt::CacheLimits kLimits{.recent_bytes = 1, .unloaded_bytes = 100'000};

  DocumentCaching() { reopen(); }

  static std::string channel(int index) { return "channel-" + std::to_string(index); }

  void reopen() {
    repository = std::make_unique<crdt::Repository>(nullptr, nullptr, kLimits);
    repository->use(txn);
    EXPECT_TRUE(repository->open());
    repository->begin_epoch({++epochs});
  }

  const crdt::Document& at(const std::string& key) { return *repository->document(key).value(); }

  void write(const std::string& key, const std::string& path, const std::string& value) {
    crdt::Edit edit(at(key), {epochs}, {{0, ++requests}, "U1"}, {1});
    edit.write(path, value);
    crdt::add_marker(edit);
    EXPECT_EQ(repository->apply({{{key, edit.finish()}}, {}})->applied, crdt::Applied::kApplied);
  }

  void add_tasks(const std::string& key, int count) {
    for (int i = 1; i <= count; ++i) {
      write(key, "t/" + std::to_string(i) + "/core", std::to_string(i));
    }
  }

  // Pushes all other documents out of the recent segment.
  void use_other_documents() {
    std::ignore = at("other-1");
    std::ignore = at("other-2");
  }

  // Only a cached document remembers the version after its last write.
  bool is_cached(const std::string& key) { return !repository->previous_version(key).empty(); }

  node::MemoryStore store;
  RowCounter txn{store.begin()};
  std::unique_ptr<crdt::Repository> repository;
  std::uint64_t epochs = 0;
  std::uint64_t requests = 0;
};

TEST_F(DocumentCaching, AChangeToATaskReadsOneRowWhateverTheSizeOfTheChannel) {
  for (const int tasks : {3, 1000}) {
    add_tasks(channel(tasks), tasks);
    use_other_documents();
    txn.rows = 0;
    write(channel(tasks), "t/2/status", "done");
    EXPECT_EQ(txn.rows, 1U) << tasks << " tasks";
  }
}

TEST_F(DocumentCaching, AHandleOrAnEditKeepsItsDocument) {
  write("k", "title", "First");
  auto handle = repository->document("k").value();
  use_other_documents();
  write("k", "title", "Second");
  EXPECT_EQ(handle->winner("title")->value, "Second");
  {
    const crdt::Edit edit(std::move(handle), {epochs}, {}, {1}, {});
    use_other_documents();
    EXPECT_TRUE(is_cached("k"));
  }
  use_other_documents();
  EXPECT_FALSE(is_cached("k"));
}

TEST_F(DocumentCaching, EveryWayToReadAnUnloadedDocumentReturnsAllOfIt) {
  add_tasks("k", 20);
  const crdt::Document expected = at("k");
  use_other_documents();
  EXPECT_EQ(repository->copy_of("k").value(), expected);
  EXPECT_EQ(repository->fragment("k", {}).value(), expected.fragment({}));
  std::vector<crdt::Document> scanned;
  EXPECT_TRUE(repository->scan_documents(
      [&](const std::string&, const crdt::Document& document) { scanned.push_back(document); }));
  EXPECT_THAT(scanned, testing::ElementsAre(expected));
  EXPECT_FALSE(at("k").fully_loaded());
  EXPECT_EQ(at("k"), expected);
}

TEST_F(DocumentCaching, AnEvictedDocumentIsReadAgainUnchanged) {
  add_tasks("k", 20);
  const crdt::Document expected = at("k");
  for (int i = 0; is_cached("k"); ++i) {
    ASSERT_LT(i, 1000);
    add_tasks(channel(i), 5);
  }
  EXPECT_EQ(at("k"), expected);
  EXPECT_EQ(repository->last_touched("k").value(), 20U);
}

TEST_F(DocumentCaching, DocumentsWithoutTasksLeaveTheCacheInsteadOfBeingUnloaded) {
  write("k", "picture/1", "bytes");
  std::ignore = at("other-1");
  EXPECT_TRUE(is_cached("k"));
  std::ignore = at("other-2");
  EXPECT_FALSE(is_cached("k"));
}

TEST_F(DocumentCaching, DocumentsThatWereOnlyReadLeaveTheCacheInsteadOfBeingUnloaded) {
  add_tasks("read", 5);
  add_tasks("written", 5);
  reopen();
  std::ignore = at("read");
  write("written", "t/1/status", "done");
  use_other_documents();
  EXPECT_FALSE(at("written").fully_loaded());
  EXPECT_TRUE(at("read").fully_loaded());
}

TEST_F(DocumentCaching, MostOfTheCacheStaysUsefulWhenACyclicWorkloadDoesNotFit) {
  int fit = 0;
  for (; fit == 0 || is_cached(channel(0)); ++fit) add_tasks(channel(fit), 5);
  const int channels = fit * 5 / 4;
  for (int i = fit; i < channels; ++i) add_tasks(channel(i), 5);
  int hits = 0;
  for (int round = 0; round < 4; ++round) {
    hits = 0;
    for (int i = 0; i < channels; ++i) {
      if (is_cached(channel(i))) ++hits;
      write(channel(i), "t/1/core", "1");
    }
  }
  EXPECT_GT(hits, channels / 2);
  EXPECT_LT(hits, channels);
}

TEST_F(DocumentCaching, ACorruptUnloadedRowThrowsAndANewRepositoryReportsIt) {
  add_tasks("k", 5);
  use_other_documents();
  txn.put(crdt::keyspace::document_group("k", "t/3"), "rubbish");
  EXPECT_THROW(std::ignore = repository->fragment("k", {}), crdt::UnreadableRow);
  EXPECT_THROW(std::ignore = repository->scrub().step(1000), crdt::UnreadableRow);
  EXPECT_THROW(std::ignore = at("k").at("t/3/core"), crdt::UnreadableRow);
  reopen();
  EXPECT_FALSE(repository->document("k"));
  EXPECT_EQ(repository->repairs().unreadable_documents(), 1U);
}

TEST(DocumentCache, EmptyDocumentsCountTowardTheLimit) {
  crdt::DocumentCache cache({.recent_bytes = 10'000, .unloaded_bytes = 10'000});
  for (int i = 0; i < 1000; ++i) cache.insert(std::to_string(i), {});
  EXPECT_EQ(cache.peek("0"), nullptr);
  EXPECT_NE(cache.peek("999"), nullptr);
  EXPECT_LE(cache.recent_bytes(), 10'000U);
  EXPECT_EQ(cache.unloaded_bytes(), 0U);
}

}  // namespace
