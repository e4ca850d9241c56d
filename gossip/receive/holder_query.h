// Finds out which peers of a sparse cluster have stored a given row of the local log.
//
// A query travels along the tree. Each peer forwards it once it has stored everything up to that
// row, and substitutes the head of its own log. Replies return the same way, and each waits until
// the data of the peers that it names has arrived. The origin therefore also has their data.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "crdt/repository/read_view.h"
#include "crdt/repository/recovery_state.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/link/link.h"
#include "gossip/link/state_map.h"
#include "gossip/receive/push_buffer.h"
#include "gossip/send/broadcast_tree.h"
#include "gossip/send/offer_sender.h"

namespace gossip {

class HolderQuery {
 public:
  static constexpr std::chrono::seconds kTimeout{10};
  static constexpr std::chrono::seconds kRepeatAfter{1};
  // Further queries from other peers are ignored. Each holds up to Config::kPeersMax names.
  static constexpr std::size_t kQueriesMax = 256;

  // What a peer has confirmed in its replies.
  struct Confirmed {
    std::uint64_t seq = 0;    // It has the local log up to this row.
    std::uint32_t query = 0;  // The number of the last query that it answered.
  };

  HolderQuery(MemberId self, const crdt::ReadView& repository, const crdt::RecoveryState& recovery,
              LinkTable& links, const PeerTable& peers, const BroadcastTree& tree,
              const PushBuffer& buffer, OfferSender& offers, crdt::Rng& rng)
      : self_(self),
        repository_(repository),
        recovery_(recovery),
        links_(links),
        peers_(peers),
        tree_(tree),
        buffer_(buffer),
        offers_(offers),
        rng_(rng) {}

  // Starts a query about the head of the log, and returns its number.
  std::uint32_t start(crdt::Instant now);
  // The same, unless a query within the last kRepeatAfter covers row `seq`.
  void start_if_needed(crdt::Instant now, std::uint64_t seq);

  void on_inquiry(crdt::Instant now, const Link& link, const Inquiry& inquiry);
  void on_holding(const Link& link, const Holding& holding);
  // Forwards the queries and replies whose data has arrived.
  void end_batch(crdt::Instant now);

  [[nodiscard]] const Confirmed& confirmed(const PublicKey& peer) const {
    return confirmed_.get(peer);
  }

 private:
  using QueryId = std::pair<MemberId, std::uint32_t>;  // The origin and its number.

  struct Query {
    std::optional<LinkId> parent;  // Absent at the origin.
    std::uint64_t seq = 0;         // A row of the parent's log, or of the local log at the origin.
    crdt::Instant expires_at;
    bool forwarded = false;
    std::size_t names = 0;  // The number of peers named in all replies so far.
    std::vector<std::pair<LinkId, Holding>> replies;
  };

  [[nodiscard]] bool has_log_of(const Link& link, std::uint64_t seq) const;
  void advance(const QueryId& id, Query& query);
  void forward(const QueryId& id, const Query& query);
  void report(const QueryId& id, const Query& query, std::vector<MemberId> holders);

  MemberId self_;
  const crdt::ReadView& repository_;
  const crdt::RecoveryState& recovery_;
  LinkTable& links_;
  const PeerTable& peers_;
  const BroadcastTree& tree_;
  const PushBuffer& buffer_;
  OfferSender& offers_;
  crdt::Rng& rng_;
  std::map<QueryId, Query> queries_;
  StateMap<PublicKey, Confirmed> confirmed_;
  std::uint32_t last_number_ = 0;
  std::uint64_t queried_seq_ = 0;  // The log head at the last query by start_if_needed().
  crdt::Instant repeat_at_{};
};

}  // namespace gossip
