#include "node/engine/journal.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <utility>
#include <vector>

#include "node/engine/journal_rows.h"
#include "node/engine/memory_store.h"
#include "node/os/log.h"
#include "node/server/server.h"
#include "tests/node/disk/store.h"
#include "tests/support/process.h"

namespace {

using crdt::Bytes;
using crdt::BytesView;
using node::Journal;
using node::JournalRows;
using node::JournalStorage;
using node::MemoryStore;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

Journal::Batch batch_of(BytesView key, std::size_t pages = 0) {
  Journal::Batch batch;
  batch.add(key, Bytes(pages * JournalStorage::kPageBytes, 'v'));
  return batch;
}

class JournalTest : public testing::Test {
 protected:
  JournalTest() {
    EXPECT_TRUE(journal.create_file());
    begin = journal.begin();
  }

  // Appends one change of about `pages` pages, and returns how many it took.
  std::uint64_t append(BytesView key, std::size_t pages = 0) {
    const std::uint64_t before = journal.end().seq;
    EXPECT_TRUE(journal.append(batch_of(key, pages)));
    return journal.end().seq - before;
  }

  // Appends a batch of about `pages` pages, of which only the first `kept` reach the disk.
  void tear(BytesView key, std::size_t pages, std::size_t kept) {
    const auto before = store.contents();
    const std::uint64_t first = journal.end().seq;
    append(key, pages);
    for (std::uint64_t seq = first + kept; seq < journal.end().seq; ++seq) {
      const auto page = before.find(key_of(seq));
      set(key_of(seq), page == before.end() ? std::nullopt : std::optional(page->second));
    }
  }

  void set(BytesView key, const std::optional<Bytes>& value) {
    crdt::Transaction& txn = store.begin();
    value ? txn.put(key, *value) : txn.erase(key);
    EXPECT_TRUE(store.commit());
  }

  [[nodiscard]] Bytes key_of(std::uint64_t seq) const {
    return storage.key_of(seq % JournalRows::kPages);
  }

  // Replays the journal as a new process would. Returns the keys, or {"damaged"} on an error.
  std::vector<Bytes> replayed() {
    std::vector<Bytes> keys;
    const auto read = journal.replay(
        begin, [&](BytesView key, std::optional<BytesView>) { keys.emplace_back(key); });
    if (!read) return {"damaged"};
    return keys;
  }

  MemoryStore store;
  JournalRows storage{store};
  Journal journal{storage};
  Journal::Position begin;
};

TEST_F(JournalTest, ReplaysPutsEmptyValuesAndErasesInTheirOrder) {
  using Change = std::pair<Bytes, std::optional<Bytes>>;
  const std::vector<Change> changes = {{"b", "1"}, {"a", ""}, {"c", std::nullopt}, {"b", "2"}};
  Journal::Batch batch;
  for (const auto& [key, value] : changes) batch.add(key, value);
  ASSERT_TRUE(journal.append(batch));
  const Journal::Position end = journal.end();
  std::vector<Change> seen;
  ASSERT_TRUE(journal.replay(begin, [&](BytesView key, std::optional<BytesView> value) {
    seen.emplace_back(key, value);
  }));
  EXPECT_EQ(seen, changes);
  EXPECT_EQ(journal.end(), end);
}

TEST_F(JournalTest, EveryBatchFillsPagesOfItsOwn) {
  EXPECT_EQ(append("small"), 1U);
  EXPECT_EQ(append("large", 3), 4U);
  EXPECT_EQ(batch_of("large", 3).pages(), 4U);
  EXPECT_EQ(journal.pages(), 5U);
  EXPECT_THAT(replayed(), ElementsAre("small", "large"));
}

TEST_F(JournalTest, WrapsAroundOverTrimmedPages) {
  std::vector<Bytes> kept;
  for (int i = 0; i < 3'000; ++i) {
    if (i % 100 == 0) {
      journal.trim(journal.end());
      begin = journal.end();
      kept.clear();
    }
    kept.push_back(std::to_string(i));
    append(kept.back(), i % 3 == 0 ? 7 : 0);
    if (i % 97 != 0) continue;
    ASSERT_EQ(replayed(), kept) << i;
  }
  EXPECT_GT(journal.end().seq, 4 * JournalRows::kPages);
}

TEST_F(JournalTest, ReplayStartsAtTheGivenPosition) {
  append("a", 2);
  const Journal::Position behind_a = journal.end();
  append("b");
  begin = behind_a;
  EXPECT_THAT(replayed(), ElementsAre("b"));
  append("c");
  EXPECT_THAT(replayed(), ElementsAre("b", "c"));
}

TEST_F(JournalTest, ATornBatchIsDroppedAndOverwrittenByTheNext) {
  append("whole");
  for (const std::size_t kept : {0U, 1U, 3U}) {
    tear("torn", 3, kept);
    EXPECT_THAT(replayed(), ElementsAre("whole")) << kept;
  }
  append("next");
  EXPECT_THAT(replayed(), ElementsAre("whole", "next"));
}

// The torn batch's first page is overwritten. Its later pages remain, with matching sequence
// numbers.
TEST_F(JournalTest, LeftoverPagesOfATornBatchNeverExtendAnother) {
  append("whole");
  const std::uint64_t first = journal.end().seq;
  append("torn", 3);
  set(key_of(first), std::nullopt);
  ASSERT_THAT(replayed(), ElementsAre("whole"));
  tear("torn again", 3, 1);
  EXPECT_THAT(replayed(), ElementsAre("whole"));
  append("short");
  EXPECT_THAT(replayed(), ElementsAre("whole", "short"));
}

TEST_F(JournalTest, EveryFlippedBitBeforeTheLastBatchIsCorruption) {
  append("a");
  append("b", 1);
  append("c");
  for (std::uint64_t seq = begin.seq; seq + 1 < journal.end().seq; ++seq) {
    const Bytes sound = store.contents().at(key_of(seq));
    for (std::size_t at = 0; at < sound.size(); at += 1 + at / 8) {
      Bytes flipped = sound;
      flipped[at] = static_cast<char>(flipped[at] ^ 1 << at % 8);
      set(key_of(seq), flipped);
      ASSERT_THAT(replayed(), ElementsAre("damaged")) << "page " << seq << ", byte " << at;
    }
    set(key_of(seq), sound);
    ASSERT_THAT(replayed(), ElementsAre("a", "b", "c"));
  }
}

TEST_F(JournalTest, AMissingPageBeforeAnotherBatchIsCorruption) {
  append("a");
  append("b", 2);
  append("c");
  for (std::uint64_t seq = begin.seq; seq + 1 < journal.end().seq; ++seq) {
    const Bytes sound = store.contents().at(key_of(seq));
    set(key_of(seq), std::nullopt);
    EXPECT_THAT(replayed(), ElementsAre("damaged")) << seq;
    set(key_of(seq), sound);
    ASSERT_THAT(replayed(), ElementsAre("a", "b", "c"));
  }
}

TEST_F(JournalTest, ANewJournalReplaysNothingOfThePreviousOne) {
  append("a");
  ASSERT_TRUE(journal.create_file());
  EXPECT_NE(journal.begin().identity, begin.identity);
  begin = journal.begin();
  EXPECT_THAT(replayed(), IsEmpty());
  append("b");
  EXPECT_THAT(replayed(), ElementsAre("b"));
}

TEST(JournalPlace, RoundTripsAndDetectsAFlippedBit) {
  const Journal::Position place{7, 1 << 20, ~std::uint64_t{0}};
  const Bytes bytes = encode(place);
  ASSERT_EQ(*node::decode_position(bytes), place);
  EXPECT_FALSE(node::decode_position(""));
  for (std::size_t at = 0; at < bytes.size(); ++at) {
    Bytes flipped = bytes;
    flipped[at] = static_cast<char>(flipped[at] ^ 1 << at % 8);
    EXPECT_FALSE(node::decode_position(flipped));
  }
}

TEST(JournalAtStartup, AMissingJournalIsAnErrorWithRecoveryAdvice) {
  const tests::TemporaryFolder folder;
  node::Config config;
  config.replica.name = "a";
  config.replica.gossip.cluster = "test";
  config.data_dir = folder.path() / "store";
  config.disk_reserve_bytes = 0;
  tests::DiskStore(config.data_dir).write("channel/T1/C1", "f", "1");
  for (const auto& entry : std::filesystem::directory_iterator(config.data_dir)) {
    if (entry.path().filename().string().starts_with("journal-")) {
      std::filesystem::remove(entry.path());
    }
  }
  const auto log = node::Log::open({.level = node::Level::kError});
  ASSERT_TRUE(log);
  const auto server = node::Server::open(config, **log);
  ASSERT_FALSE(server);  // It has no peers to refill a new store.
  EXPECT_THAT(server.error().error.message,
              AllOf(HasSubstr("the journal of the store"), HasSubstr("No such file"),
                    HasSubstr(config.data_dir), HasSubstr("restore a backup")));
}

}  // namespace
