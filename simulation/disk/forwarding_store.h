// A Store that forwards every method to another Store. A wrapper derives from it and overrides only
// the methods that it changes.
#pragma once

#include <optional>

#include "node/core/store.h"
#include "node/engine/journal_rows.h"
#include "node/engine/write_behind.h"

namespace simulation {

class ForwardingStore : public node::Store {
 public:
  // `behind` must outlive this object.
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

// A journal and a write-behind layer on `store`. List it as a base class before ForwardingStore, so
// that it is constructed first.
struct Journaled {
  Journaled(node::Store& store, std::uint64_t pages, const node::WriteBehind::Limits& limits)
      : journal(store, pages), behind(store, journal, limits) {}

  node::JournalRows journal;
  node::WriteBehind behind;
};

}  // namespace simulation
