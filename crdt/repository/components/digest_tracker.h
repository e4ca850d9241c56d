// Maintains the store's digest incrementally, and recounts it during a scrub.
//
// The hash of a corrupt or expired item cannot be subtracted, so such an event invalidates the
// digest until a recount finishes. That state is stored and survives a restart. Writes continue
// during a recount: a change to a row that the recount has passed is applied to both sums.
#pragma once

#include <cstdint>
#include <optional>

#include "crdt/base/bytes.h"
#include "crdt/repository/log_row.h"
#include "crdt/repository/store_digest.h"
#include "crdt/repository/transaction.h"

namespace crdt {

class DigestTracker {
 public:
  // Reads whether the digest is valid.
  void open(Transaction& txn);
  // Sets the digest that the log recorded. The parts stay unknown until a recount.
  void restore(const StoreDigest& digest) { sums_.digest = digest; }

  // In these three, `row` is the row key of a record, or any row key of a document.
  // `before` is nothing for a new item.
  void update(BytesView row, std::optional<std::uint64_t> before, std::uint64_t after);
  // A corrupt item was replaced by one with the hash `after`. Invalidates the digest.
  void replace_corrupt(Transaction& txn, BytesView row, std::uint64_t after);
  // A corrupt item was erased. Invalidates the digest.
  void remove_corrupt(Transaction& txn, BytesView row);
  void invalidate(Transaction& txn);

  void begin_recount();
  // These three require recounting(). The recount must visit items in row order.
  void count(const DigestItem& item);
  // Declares that all rows before `next_row` have been counted.
  void advance_recount(BytesView next_row);
  // `complete` is false if corrupt items were skipped. Returns true if the digest changed.
  bool finish_recount(Transaction& txn, bool complete);
  void cancel_recount() { recount_.reset(); }

  [[nodiscard]] const StoreDigest& digest() const { return sums_.digest; }
  // REQUIRES counted().
  [[nodiscard]] const DigestParts& parts() const { return sums_.parts; }
  [[nodiscard]] bool valid() const { return valid_; }
  // True if the last recount was complete.
  [[nodiscard]] bool counted() const { return counted_; }
  [[nodiscard]] bool recounting() const { return recount_.has_value(); }
  // True if the digest was invalidated since the last recount began.
  [[nodiscard]] bool recount_due() const { return recount_due_; }

 private:
  struct Sums {
    void add(BytesView row, bool is_new, std::uint64_t difference);

    StoreDigest digest;
    DigestParts parts{};
  };
  struct Recount {
    Bytes next_row;
    Sums sums;  // Of the rows before next_row.
  };

  Sums sums_;
  std::optional<Recount> recount_;
  bool valid_ = true;
  bool counted_ = false;
  bool recount_due_ = false;
};

}  // namespace crdt
