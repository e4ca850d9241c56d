// Tracks how far this store covers one peer's log, during scans and pushes.
//
// Invariants:
// 1. Once the current transaction is durable, this store has everything that the peer had when its
//    log head was position().
// 2. The position advances only when an offer that reaches the end of the log is resolved, or by a
//    push from n to n + 1. It never skips a gap. Models found a counterexample to each looser rule.
// 3. Offers are resolved in order, each when all items requested for it have arrived.
//
// It tracks at most LogSender::kOffersMax open offers and kAheadMax rows beyond the position.
// Beyond that, a new scan is cheaper than the bookkeeping.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>

#include "crdt/base/bytes.h"
#include "crdt/repository/log_row.h"
#include "gossip/protocol/message.h"

namespace gossip {

class LogReceiver {
 public:
  static constexpr std::size_t kAheadMax = 8'192;

  // Starts a new scan from the stored cursor `durable`, and returns the message to send.
  [[nodiscard]] Resume resume(const crdt::Cursor& durable);

  [[nodiscard]] bool current(std::uint32_t scan) const { return scan == scan_; }

  // Returns whether to ignore an offer because it follows one that is being expanded. The sender
  // repeats it.
  [[nodiscard]] bool ignores(const Offer& offer) const {
    return expansion_from_ && offer.from > *expansion_from_;
  }
  // Opens an offer of the current scan. Returns false if it skips rows that were never pushed, or
  // if too many offers are open. The caller must then restart the scan.
  [[nodiscard]] bool open(const Offer& offer);
  // Set reconciliation has named all missing items in the rows up to `to`. This opens an offer for
  // them. It replaces the offers of earlier reconciliations in this scan, whose completion the peer
  // never saw.
  void on_reconciled(std::uint64_t to);
  // Closes the last open offer. The sender will repeat it with all items named.
  void await_expansion();

  // Record a request for an item of the last open offer.
  void want_document(const std::string& key) { open_.back().documents.insert(key); }
  void want_record(const crdt::Bytes& key) { open_.back().records.insert(key); }
  [[nodiscard]] bool wants_document(const std::string& key) const;
  // Satisfies only the oldest offer that wants the document, because each has its own request.
  void got_document(const std::string& key);
  // Returns false if the record was not requested.
  bool got_record(const crdt::Bytes& key);

  // Resolves the oldest open offer if all its items have arrived, and returns the message to send.
  // REQUIRES that every received push is covered, because the new position includes them.
  [[nodiscard]] std::optional<Resolved> settle();

  // Records that row `seq` arrived as a push, whether or not it could be applied. Returns false if
  // too many rows are ahead. The caller must then restart the scan.
  [[nodiscard]] bool arrived(std::uint64_t seq);

  // Records that the push of row `seq` was applied. REQUIRES a previous arrived(seq).
  void cover(std::uint64_t seq);

  // Whether the scan has reached the end of the log. Only then may the position be stored.
  [[nodiscard]] bool live() const { return live_; }
  [[nodiscard]] std::uint64_t position() const { return position_; }

  // Whether an open offer is waiting for documents or records.
  [[nodiscard]] bool waiting() const;

 private:
  struct Open {
    std::uint64_t to = 0;
    bool tail = false;
    std::set<std::string> documents;  // Requested and not yet received.
    std::set<crdt::Bytes> records;

    [[nodiscard]] bool wanting() const { return !documents.empty() || !records.empty(); }
  };

  void advance_over_pushes();

  std::uint32_t scan_ = 0;
  bool live_ = false;
  std::uint64_t position_ = 0;  // While not live, only a lower bound for the next offer.
  // All rows up to here were resolved or arrived as pushes. The next offer may not start later.
  std::uint64_t offered_ = 0;
  std::deque<Open> open_;
  std::optional<std::uint64_t> expansion_from_;  // The start of the offer that is being expanded.
  std::uint64_t last_offer_from_ = 0;            // The start of the last opened offer.
  std::set<std::uint64_t> arrived_;              // Rows beyond offered_ that arrived as pushes.
  std::set<std::uint64_t> ahead_;                // Rows beyond position_ whose pushes were applied.
};

}  // namespace gossip
