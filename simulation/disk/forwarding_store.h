// ForwardingStore: a Store that does what the one behind it does. Whoever stands between a node and
// its disk overrides what it does otherwise, and forgets nothing that Store may learn to say.
#pragma once

#include <optional>

#include "node/core/store.h"
#include "node/engine/journal_rows.h"
#include "node/engine/write_behind.h"

namespace simulation {

class ForwardingStore : public node::Store {
 public:
  // `behind` outlives it.
  explicit ForwardingStore(node::Store& behind) : behind_(behind) {}

  crdt::Transaction& begin() override { return behind_.begin(); }
  [[nodiscard]] boost::system::result<void, node::CommitError> commit() override {
    return behind_.commit();
  }
  void abort() override { behind_.abort(); }
  [[nodiscard]] boost::system::result<void, node::CommitError> do_idle_work() override {
    return behind_.do_idle_work();
  }
  [[nodiscard]] node::StoreSize size() const override { return behind_.size(); }
  [[nodiscard]] bool reads_ok() const override { return behind_.reads_ok(); }
  [[nodiscard]] std::optional<node::CommitError> why_unwritable() const override {
    return behind_.why_unwritable();
  }

 private:
  node::Store& behind_;
};

// A base of whoever stands in front of it, so that it is made first.
struct Journaled {
  Journaled(node::Store& store, std::uint64_t pages, const node::WriteBehind::Limits& limits)
      : journal(store, pages), behind(store, journal, limits) {}

  node::JournalRows journal;
  node::WriteBehind behind;
};

}  // namespace simulation
