// Tracks how much of the local log one peer has been sent, and builds the offers for it.
//
// A scan offers rows until it reaches the end of the log, and only then may the peer set its
// cursor. A push moves that cursor only from n to n + 1. Up to kOffersMax consecutive offers are
// open at once, so that a distant peer is not limited to one offer per round trip.
//
// A document is *deferred* if an offer passes one of its rows without naming it, because a later
// row supersedes that one. The scrub may already have purged the earlier row. Invariants:
// 1. The later row is offered, even if the peer has that row's own change. One change does not
//    imply the concurrent changes before it.
// 2. Nothing counts as confirmed until the peer has resolved that offer.
//
// At most kUnackedMax pushes are unacknowledged. Further rows wait for offers, which the peer
// paces, so a slow peer costs no memory.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/result.h"
#include "crdt/repository/read_view.h"
#include "gossip/protocol/message.h"

namespace gossip {

class LogSender {
 public:
  // See Config::offer_rows_max.
  explicit LogSender(std::size_t offer_rows_max) : offer_rows_max_(offer_rows_max) {}

  static constexpr std::size_t kUnackedMax = 4'096;  // About 2 MB of pushes in flight.
  // Limits the resulting fragments to about 1 MB.
  static constexpr std::size_t kOfferDocumentsMax = 64;
  // Allows about 20,000 rows a second at a 200 ms round trip. The resulting requests are a fraction
  // of AnswerQueue::kWantedBytesMax.
  static constexpr std::uint8_t kOffersMax = 8;
  static constexpr std::size_t kOfferRecordsMax =
      1'024;  // 256 KB of keys. One row may hold hundreds.

  // Starts a scan after row `sent_through`, which is the peer's cursor, with at most `offers_max`
  // open offers. The peer has all items of the rows up to `common_head`, so those are not named.
  void resume(std::uint32_t scan, std::uint64_t sent_through, std::uint8_t offers_max,
              std::uint64_t common_head = 0);
  // Stops the current scan until set reconciliation has ended.
  void await_reconciliation() {
    resume(0, 0, 0);
    resumed_ = false;
  }
  // Set reconciliation has found everything that the peer lacks up to row `to`, and it is being
  // sent. This opens an offer without items for those rows. REQUIRES that the scan has just
  // started.
  void on_reconciled(std::uint64_t to);

  // Whether the peer has reached the end of the log since its last Resume. Changes are then pushed.
  [[nodiscard]] bool live() const { return live_; }
  // Whether a scan has started. Only then is sent_through() valid. Every row up to sent_through()
  // was pushed or resolved, or is covered by the peer's cursor.
  [[nodiscard]] bool resumed() const { return resumed_; }
  [[nodiscard]] std::uint64_t sent_through() const { return sent_through_; }

  // Whether another row may be pushed now.
  [[nodiscard]] bool may_push() const { return live_ && unacked_.size() < kUnackedMax; }
  void pushed(std::uint64_t seq);
  void acknowledged(const Pushed& pushed);
  // Whether row `seq` was pushed and is not acknowledged.
  [[nodiscard]] bool awaits(std::uint64_t seq) const { return unacked_.contains(seq); }

  // The peer has acknowledged or resolved all rows up to this one. It may still lack their deferred
  // documents.
  [[nodiscard]] std::uint64_t confirmed() const {
    return unacked_.empty() ? sent_through_ : std::min(sent_through_, *unacked_.begin() - 1);
  }
  // Whether everything up to row `seq` is durable at the peer.
  [[nodiscard]] bool has_confirmed(std::uint64_t seq) const {
    return confirmed() >= std::max(seq, deferred_to_);
  }

  // Whether another offer can be made. It is sent at once during a scan, and delayed when live.
  [[nodiscard]] bool behind(std::uint64_t head) const { return has_room() && offered() < head; }
  [[nodiscard]] bool scanning() const { return has_room() && !live_; }

  // Whether the last offer stopped before the end of the log. The next one then need not wait.
  [[nodiscard]] bool truncated() const { return truncated_; }

  // How an offer describes its rows. It always omits those that came from the receiver's epoch.
  enum class Naming {
    kBySource,  // Rows that third peers pushed first-hand by their cursors, and the rest by name.
    kByName,    // All rows by name.
    // By name, except rows that the peer has acknowledged or has sent to this node. For sparse
    // clusters, where a peer covers few cursors of others.
    kSkipKnown,
  };

  // Builds and opens the next offer. `receiver` is the peer's epoch. REQUIRES behind() or
  // scanning().
  [[nodiscard]] crdt::Result<Offer> next_offer(crdt::ReadView& repository, crdt::ReplicaId receiver,
                                               Naming naming = Naming::kBySource);

  // Records that the change of row `seq` came from this peer.
  void received_from_peer(std::uint64_t seq);

  // Omits these rows from offers, because their items were sent unrequested (gossip/sync/missed.h).
  void set_missed_rows(std::set<std::uint64_t> rows) { missed_rows_ = std::move(rows); }

  // Repeats an open offer with all items named, because the peer does not cover one of its sources.
  // It probably lacks others too, so the rest of the scan also uses names. Later open offers are
  // withdrawn. Returns nullopt for a request of an earlier scan.
  [[nodiscard]] crdt::Result<std::optional<Offer>> expand(crdt::ReadView& repository,
                                                          crdt::ReplicaId receiver,
                                                          const Expand& expand);

  // Returns the errors for corrupt items that offers have omitted since the last call. Such an item
  // must not block the others. Its repair logs a new row.
  [[nodiscard]] std::vector<crdt::Error> take_read_errors() {
    return std::exchange(read_errors_, {});
  }

  // Returns whether the message closes the oldest open offer.
  bool resolved(const Resolved& resolved);

 private:
  // Builds and opens an offer of the rows after all open offers.
  crdt::Result<Offer> build(crdt::ReadView& repository, crdt::ReplicaId receiver, Naming naming);
  // Defers the document `key` of row `seq` if a later row is certain to offer it. Returns whether
  // the current offer may omit it.
  crdt::Result<bool> defer_to_later_row(crdt::ReadView& repository, const std::string& key,
                                        std::uint64_t seq);
  // Call it when an offer passes a gap in the log. `head` is the end of the log.
  void defer_purged_rows(std::uint64_t head);
  // Whether the peer is known to have the change of row `seq`, which is beyond sent_through().
  [[nodiscard]] bool peer_has(std::uint64_t seq) const {
    return from_peer_.contains(seq) || (pushed_.contains(seq) && !awaits(seq));
  }
  // No offer follows one that reaches the end of the log, until the peer has resolved that one.
  [[nodiscard]] bool has_room() const {
    return resumed_ && open_.size() < offers_max_ && (open_.empty() || !open_.back().tail);
  }
  [[nodiscard]] std::uint64_t offered() const {
    return open_.empty() ? sent_through_ : open_.back().to;
  }
  void advance_over_pushes();

  std::size_t offer_rows_max_;
  bool resumed_ = false;
  bool live_ = false;
  bool truncated_ = false;
  bool expanding_ = false;  // The rest of this scan names all items.
  std::uint8_t offers_max_ = 1;
  std::uint32_t scan_ = 0;
  std::uint64_t sent_through_ = 0;
  std::uint64_t common_head_ = 0;  // See resume().
  std::uint64_t deferred_to_ = 0;  // The last row that a document was deferred to.
  std::deque<Offer> open_;         // The unresolved offers in order, without their lists.
  std::set<std::uint64_t> pushed_;
  std::set<std::uint64_t> unacked_;
  std::set<std::uint64_t>
      from_peer_;  // Rows beyond sent_through_. At most kUnackedMax; further ones are offered.
  std::set<std::uint64_t> missed_rows_;
  std::vector<crdt::Error> read_errors_;
};

}  // namespace gossip
