// A WriteBehind and its journal over a MemoryStore, with helpers to inspect both layers.
#pragma once

#include <gtest/gtest.h>

#include <cstddef>
#include <map>
#include <memory>

#include "node/engine/memory_store.h"
#include "node/engine/write_behind.h"
#include "simulation/disk/forwarding_store.h"

namespace test {

using Rows = std::map<crdt::Bytes, crdt::Bytes>;

inline constexpr node::WriteBehind::Limits kSmall{4'096, 64};

inline Rows range_of(crdt::Transaction& txn, crdt::BytesView from = "", crdt::BytesView to = "") {
  Rows all;
  txn.scan(from, to, [&](crdt::BytesView key, crdt::BytesView value) {
    EXPECT_TRUE(all.emplace(key, value).second);
    return true;
  });
  return all;
}

inline Rows contents_of(node::Store& store) {
  Rows all = range_of(store.begin());
  store.abort();
  return all;
}

// Returns the rows that have been flushed to the underlying store.
inline Rows placed_in(const node::MemoryStore& store) {
  return {store.contents().begin(),
          store.contents().lower_bound(node::WriteBehind::kReplayPositionKey)};
}

class Front final : private simulation::Journaled, public simulation::ForwardingStore {
 public:
  // Above every test's limit, but small, because each start reads all pages.
  static constexpr std::size_t kJournalPages = 128;

  Front(node::Store& store, node::WriteBehind::Limits limits)
      : Journaled(store, kJournalPages, limits), ForwardingStore(behind) {}

  [[nodiscard]] crdt::Result<void> open() { return behind.open(); }

  [[nodiscard]] bool check_journal() { return behind.check_journal(); }
  [[nodiscard]] std::size_t memtable_bytes() const { return behind.memtable_bytes(); }
  [[nodiscard]] std::uint64_t journal_pages() const { return behind.journal_pages(); }
};

inline std::unique_ptr<Front> open_on(node::Store& store,
                                      node::WriteBehind::Limits limits = kSmall) {
  auto front = std::make_unique<Front>(store, limits);
  const auto opened = front->open();
  EXPECT_TRUE(opened) << opened.error().message;
  return front;
}

inline void put(node::Store& store, crdt::BytesView key, crdt::BytesView value) {
  store.begin().put(key, value);
  EXPECT_TRUE(store.commit());
}

}  // namespace test
