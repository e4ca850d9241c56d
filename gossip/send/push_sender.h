// The sending half of a delta's path: pushes logged changes to the peers that are up to date.
// gossip/receive/push_receiver.h is the receiving half.
//
// In all methods, `seq` is the row that logs `change` in the local store. A change that cannot be
// pushed, because it is too large or the peer is behind, is offered by name instead.
#pragma once

#include <cstdint>
#include <utility>

#include "crdt/codec/compact_names.h"
#include "crdt/repository/repository.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/cluster/topology.h"
#include "gossip/link/link.h"
#include "gossip/link/local_node.h"
#include "gossip/link/state_map.h"
#include "gossip/send/broadcast_tree.h"
#include "gossip/send/offer_sender.h"
#include "gossip/sync/unacknowledged_writes.h"

namespace gossip {

class PushSender {
 public:
  PushSender(const LocalNode& self, LinkTable& links, const PeerTable& peers,
             const Topology& topology, BroadcastTree& tree, OfferSender& offers,
             UnacknowledgedWrites& unacknowledged)
      : self_(self),
        links_(links),
        peers_(peers),
        topology_(topology),
        tree_(tree),
        offers_(offers),
        unacknowledged_(unacknowledged),
        names_(self.config.name_slots) {}

  // Sends a change that this node made.
  void push(std::uint64_t seq, const crdt::Change& change);
  // Sends a change that another node made and that did not arrive over a link, such as an import.
  void relay(std::uint64_t seq, const crdt::Change& change);
  // Sends a change that arrived from `source` to the peers that have no link to that source.
  void forward(Link& source, std::uint64_t seq, const crdt::Change& change);
  // Whether forward() would have any recipient.
  [[nodiscard]] bool forwards_from(const Link& source) const;

  void on_acknowledged(Link& link, const Pushed& pushed);
  void forget(LinkId link) { sent_names_.erase(link); }

  // Returns whether push() was called since the last call.
  [[nodiscard]] bool take_local_write() { return std::exchange(local_write_, false); }

 private:
  // `source` is nullptr for a change that did not arrive over a link.
  [[nodiscard]] bool is_recipient(const Link& link, const Link* source) const;
  void broadcast(std::uint64_t seq, bool firsthand, const crdt::Change& change, const Link* source);

  const LocalNode& self_;
  LinkTable& links_;
  const PeerTable& peers_;
  const Topology& topology_;
  BroadcastTree& tree_;
  OfferSender& offers_;
  UnacknowledgedWrites& unacknowledged_;
  crdt::SentNames names_;                   // The dictionary that all links share.
  PerLink<crdt::DefinedNames> sent_names_;  // The entries of `names_` that each peer has.
  bool local_write_ = false;
};

}  // namespace gossip
