// Runs SWIM (gossip/swim/membership.h) over the links and records its results in the peer table.
#pragma once

#include <optional>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/link/local_node.h"
#include "gossip/link/refusals.h"
#include "gossip/protocol/output.h"
#include "gossip/swim/membership.h"
#include "gossip/swim/peer_clocks.h"

namespace gossip {

class FailureDetector {
 public:
  FailureDetector(const LocalNode& self, const crdt::Rng::Seed& seed, PeerTable& peers,
                  Refusals& refusals, Output& output);

  void add(crdt::Instant now, const PublicKey& key) { swim_.add(now, member_of(key)); }
  void remove(const PublicKey& key);
  void set_sparse(bool sparse) { swim_.set_sparse(sparse); }
  void set_ready(crdt::Instant now, bool ready) { swim_.set_ready(now, ready); }

  void on_established(crdt::Instant now, const Link& link);
  void on_closed(crdt::Instant now, const RemotePeer& peer);
  void on_unreachable(crdt::Instant now, const PublicKey& key);
  // Returns false for a probe or an answer that only confirms what was known of a live member.
  [[nodiscard]] bool on_swim(crdt::Instant now, const Link& link, const Swim& message);
  void tick(crdt::Instant now) { swim_.tick(now); }
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

  // Queues SWIM's messages on the links. Returns the members whose state has changed. The caller
  // must pass each to apply_change().
  [[nodiscard]] std::vector<MemberId> flush(crdt::WallTime wall);
  // Returns the member's link if the member was just declared dead. The caller must close it.
  [[nodiscard]] Link* apply_change(MemberId id);

  [[nodiscard]] bool alive(const PublicKey& key) const;
  // Whether the peer has not taken part in SWIM. Such a peer is pinged instead.
  [[nodiscard]] bool lacks_swim(const PublicKey& key) const;
  [[nodiscard]] const MemberTable& members() const { return swim_.table(); }
  [[nodiscard]] const PeerClocks& clocks() const { return clocks_; }
  [[nodiscard]] const RoundTrips& round_trips() const { return swim_.round_trips(); }

 private:
  [[nodiscard]] Link* link_to(MemberId id) const;

  PeerTable& peers_;
  Refusals& refusals_;
  Output& output_;
  Membership swim_;
  PeerClocks clocks_;
};

}  // namespace gossip
