// LogSender: what this node has told one peer of its log.
//
// Shape    sent_through()   every row up to here was pushed or resolved: the peer's cursor may
//                   stand there.
//          pushed_  rows beyond sent_through() that were pushed already.
//          open_    the offers that the peer has not resolved yet, one behind the other. The next
//                   one does not wait for them: a peer far away, long cut off, is told as fast as
//                   it takes in, not an offer a round trip.
// Size     kOffersMax offers; kUnackedMax pushes without an acknowledgement; then rows wait for
//          offers, which the peer paces: a slow peer costs no memory.
// Source   the design's cursors: "a scan goes up until the tail is empty and only then sets the
//          cursor; a push moves it only from n to n + 1".
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "crdt/base/result.h"
#include "crdt/repository/repository.h"
#include "gossip/protocol/message.h"

namespace gossip {

class LogSender {
 public:
  // `offer_rows_max`: as gossip/protocol/config.h says.
  explicit LogSender(std::size_t offer_rows_max) : offer_rows_max_(offer_rows_max) {}

  static constexpr std::size_t kUnackedMax = 4'096;      // Some 2 MB of pushes on their way.
  static constexpr std::size_t kOfferDocumentsMax = 64;  // Bounds the fragments it may cause: 1 MB.
  // Some 20,000 rows a second where it is 200 ms there and back; what they may want is a fraction
  // of AnswerQueue::kWantedBytesMax.
  static constexpr std::uint8_t kOffersMax = 8;
  static constexpr std::size_t kOfferRecordsMax =
      1'024;  // 256 KB of keys; a row may hold hundreds.

  // The peer says how far it covers this log. A new scan begins at `sent_through`, with so many
  // offers open at once as the peer settles. It holds what rows up to `common_head` touched: they
  // need no naming.
  void resume(std::uint32_t scan, std::uint64_t sent_through, std::uint8_t offers_max,
              std::uint64_t common_head = 0);
  // The peer has said how far it covers this log, and a survey comes before the scan.
  void await_reconciliation() {
    resume(0, 0, 0);
    resumed_ = false;
  }
  // All that the peer lacks of the rows up to `to` is on its way: an offer that names nothing.
  // REQUIRES that the scan has just begun.
  void on_reconciled(std::uint64_t to);

  // The peer has seen this log's end since its last Resume: changes are pushed to it at once.
  [[nodiscard]] bool live() const { return live_; }
  // sent_through() is what the peer said, and what it was told since.
  [[nodiscard]] bool resumed() const { return resumed_; }
  [[nodiscard]] std::uint64_t sent_through() const { return sent_through_; }

  // Whether row `seq` may be pushed now.
  [[nodiscard]] bool may_push() const { return live_ && unacked_.size() < kUnackedMax; }
  void pushed(std::uint64_t seq);
  void acknowledged(const Pushed& pushed);
  // Whether the peer was sent row `seq` and has not said that it is durable.
  [[nodiscard]] bool awaits(std::uint64_t seq) const { return unacked_.contains(seq); }

  // The peer has confirmed that everything up to this row is durable there.
  [[nodiscard]] std::uint64_t confirmed() const {
    return unacked_.empty() ? sent_through_ : std::min(sent_through_, *unacked_.begin() - 1);
  }
  [[nodiscard]] bool has_confirmed(std::uint64_t seq) const { return confirmed() >= seq; }

  // Whether an offer should be made: at once while scanning, and late when live.
  [[nodiscard]] bool behind(std::uint64_t head) const { return has_room() && offered() < head; }
  [[nodiscard]] bool scanning() const { return has_room() && !live_; }

  // Whether the last offer did not reach the log's end, so that the next one need not wait.
  [[nodiscard]] bool truncated() const { return truncated_; }

  // How an offer says what its rows hold.
  enum class Naming {
    kBySource,   // What came first-hand from third peers by their cursors, all else by name.
    kByName,     // All but what the receiver made itself.
    kSkipKnown,  // By name, but for what it was pushed, or brought itself: it covers few cursors of
                 // others, where peers link with some of many.
  };

  // The next rows, to be sent; opens it. `receiver` is the peer's run: what came from it is left
  // out. REQUIRES behind() or scanning().
  [[nodiscard]] crdt::Result<Offer> next_offer(crdt::Repository& repository,
                                               crdt::ReplicaId receiver,
                                               Naming naming = Naming::kBySource);

  // Row `seq` is what the peer brought.
  void received_from_peer(std::uint64_t seq);

  // What these rows name was sent unasked since the scan began (gossip/sync/missed.h).
  void set_missed_rows(std::set<std::uint64_t> rows) { missed_rows_ = std::move(rows); }

  // The peer lacks a source of an open offer: the same rows, spelt out, and so is the rest of the
  // scan, for whoever lacks one lacks more. Offers behind it are taken back. Nothing for an old
  // scan.
  [[nodiscard]] crdt::Result<std::optional<Offer>> expand(crdt::Repository& repository,
                                                          crdt::ReplicaId receiver,
                                                          const Expand& expand);

  // What the offers since the last call left out, because it cannot be read here: it is not held,
  // and must not hold up the rest. Repaired, it gets a row of its own.
  [[nodiscard]] std::vector<crdt::Error> take_read_errors() {
    return std::exchange(read_errors_, {});
  }

  // True if it closes the oldest open offer.
  bool resolved(const Resolved& resolved);

 private:
  // The rows after all that is open, and opens them.
  crdt::Result<Offer> build(crdt::Repository& repository, crdt::ReplicaId receiver, Naming naming);
  // Whether the peer has said that it holds the change of row `seq`, beyond sent_through().
  [[nodiscard]] bool peer_has(std::uint64_t seq) const {
    return from_peer_.contains(seq) || (pushed_.contains(seq) && !awaits(seq));
  }
  // Nothing is offered behind the log's end before the peer has said that it is there.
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
  bool expanding_ = false;  // The rest of this scan is.
  std::uint8_t offers_max_ = 1;
  std::uint32_t scan_ = 0;
  std::uint64_t sent_through_ = 0;
  std::uint64_t common_head_ = 0;  // See resume().
  std::deque<Offer> open_;         // Without their lists.
  std::set<std::uint64_t> pushed_;
  std::set<std::uint64_t> unacked_;
  std::set<std::uint64_t>
      from_peer_;  // Beyond sent_through_; kUnackedMax at most, the others are named.
  std::set<std::uint64_t> missed_rows_;
  std::vector<crdt::Error> read_errors_;
};

}  // namespace gossip
