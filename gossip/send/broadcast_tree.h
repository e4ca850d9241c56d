// Decides which links carry pushes. In a full mesh, all do.
//
// In a sparse cluster, pushes follow the tree's branches and the other links carry delayed offers.
// A node grafts a link if a branch is down or if offers reveal missed changes, and prunes it when
// changes arrive twice. This follows Plumtree (Leitao, Pereira, Rodrigues 2007), except that all
// nodes compute the same tree, so concurrent changes cannot cut it in two places.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <set>

#include "crdt/base/instant.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/cluster/topology.h"
#include "gossip/link/link.h"
#include "gossip/link/state_map.h"
#include "gossip/protocol/message.h"
#include "gossip/send/offer_sender.h"

namespace gossip {

class BroadcastTree {
 public:
  // A link to a former neighbor stays open this long, so that brief failures cause no handshakes.
  static constexpr std::chrono::seconds kSpareFor{30};
  // Consecutive offers with unknown changes that cause a graft. One may be a push still in flight.
  static constexpr std::size_t kLateOffersMax = 2;

  BroadcastTree(LinkTable& links, const PeerTable& peers, const Topology& topology,
                OfferSender& offers)
      : links_(links), peers_(peers), topology_(topology), offers_(offers) {}

  // Call this when the cluster switches between a full mesh and a sparse topology.
  void reset();
  // Applies the current topology to the links, and grafts or prunes around broken branches.
  void update(crdt::Instant now);
  void forget(LinkId link) { states_.erase(link); }

  void on_feed(const Link& link, Feed feed);
  void on_new_change(const Link& source) { last_source_ = source.id; }
  void on_duplicate_change(Link& source);
  void on_offer(Link& link, bool had_unknown_changes);

  // Whether changes are pushed on the link.
  [[nodiscard]] bool eager(const Link& link) const;
  // What this node asks the peer to push.
  [[nodiscard]] Feed requested_feed(const Link& link) const;
  // Whether the peer also regards the cluster as sparse.
  [[nodiscard]] bool peer_is_sparse(const Link& link) const {
    return states_.get(link.id).feed != Feed::kAll;
  }
  // Whether the link has been unnecessary for kSpareFor. The caller then closes it.
  [[nodiscard]] bool expired(crdt::Instant now, const Link& link) const;
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

 private:
  struct State {
    bool branch = true;
    bool grafted = false;    // This node asked for pushes.
    Feed feed = Feed::kAll;  // What the peer asked for.
    bool seen = false;       // update() has run since the link was established.
    std::size_t late_offers = 0;
    std::optional<crdt::Instant> close_at;
  };

  void graft(Link& link);
  void prune(Link& link);

  LinkTable& links_;
  const PeerTable& peers_;
  const Topology& topology_;
  OfferSender& offers_;
  PerLink<State> states_;
  std::set<PublicKey> broken_;         // Branches that had no link at the last update.
  std::optional<LinkId> last_source_;  // The link that delivered the last new change.
};

}  // namespace gossip
