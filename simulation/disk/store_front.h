// StoreFront: a Store that does what the one behind it does. Whoever stands between a node and its
// disk overrides what it does otherwise, and forgets nothing that Store may learn to say.
#pragma once

#include <optional>

#include "node/core/store.h"
#include "node/engine/journal_rows.h"
#include "node/engine/write_behind.h"

namespace simulation {

class StoreFront : public node::Store {
 public:
  // `behind` outlives it.
  explicit StoreFront(node::Store& behind) : behind_(behind) {}

  crdt::Transaction& begin() override { return behind_.begin(); }
  [[nodiscard]] boost::system::result<void, node::CommitError> commit() override {
    return behind_.commit();
  }
  void abort() override { behind_.abort(); }
  [[nodiscard]] boost::system::result<void, node::CommitError> work_ahead() override {
    return behind_.work_ahead();
  }
  [[nodiscard]] node::StoreSize size() const override { return behind_.size(); }
  [[nodiscard]] bool sound() const override { return behind_.sound(); }
  [[nodiscard]] std::optional<node::CommitError> refusal() const override {
    return behind_.refusal();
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
