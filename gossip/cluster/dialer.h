// Decides when to dial each peer, and logs why dials fail.
//
// In each pair, the peer with the smaller public key dials, with exponential backoff. The other one
// makes occasional fallback dials, because the first may not know it or may be unable to reach it.
//
// A node's *neighbors* are the peers to which it keeps links. Those are all peers, except in a
// *sparse* cluster, which is too large for a full mesh.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "crdt/base/backoff.h"
#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/link/local_node.h"
#include "gossip/protocol/output.h"

namespace gossip {

class Dialer {
 public:
  // Spacing of the first dials, so that a cluster that starts at once spreads its handshakes.
  static constexpr std::chrono::milliseconds kStagger{5};
  // Interval between dials to a random dead peer in a sparse cluster.
  static constexpr std::chrono::seconds kDialDeadEvery{3};

  Dialer(const LocalNode& self, const PeerTable& peers, crdt::Rng& rng, Output& output)
      : self_(self), peers_(peers), rng_(rng), output_(output) {}

  // Every entry of the peer table must be added here too.
  void add(crdt::Instant now, const PublicKey& key);
  void remove(const PublicKey& key) { states_.erase(key); }
  // Does not wait for the other side to dial.
  void dial_now(crdt::Instant now, const PublicKey& key);
  void on_address_changed(crdt::Instant now, const RemotePeer& peer);
  void on_neighbors_changed(crdt::Instant now, const std::vector<PublicKey>& added,
                            const std::vector<PublicKey>& dropped);

  void on_established(const PublicKey& key);
  // Schedules new dials. `lost` is the peer that has no link any more, or null.
  void on_closed(crdt::Instant now, const Link& link, const RemotePeer* lost);
  // Returns the peers for which this was the first failure since their link was lost. Later
  // failures say nothing new about their liveness.
  [[nodiscard]] std::vector<PublicKey> on_dial_failed(crdt::Instant now, const std::string& address,
                                                      const std::string& reason);
  void on_handshake_failed(const std::string& address, const std::string& reason);

  // Starts the dials that are due.
  void tick(crdt::Instant now, bool sparse);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

  // Returns the peer that is being dialled at `address`, or nullptr.
  [[nodiscard]] const RemotePeer* dialled_at(const std::string& address) const;
  [[nodiscard]] bool dialling(const PublicKey& key) const { return states_.at(key).dialling; }
  // The last logged failure. Empty once the peer is linked.
  [[nodiscard]] const std::string& error(const PublicKey& key) const {
    return states_.at(key).error;
  }

 private:
  struct State {
    bool initiates = false;  // This node has the smaller key.
    bool dialling = false;
    std::optional<crdt::Instant> dial_at;  // Set only for neighbors without a link.
    // Absent while the next dial needs no pause.
    std::optional<crdt::Backoff<std::chrono::milliseconds>> backoff;
    std::string error;
    std::string unconfirmed_error;     // A different error that has occurred once.
    bool report_next_failure = false;  // No dial has failed since the peer needed a link.
  };

  void stagger(crdt::Instant now);
  void dial_dead_peer(crdt::Instant now, bool sparse);
  void dial(const RemotePeer& peer);
  void schedule(crdt::Instant now, State& state);
  void back_off(State& state) const;
  void log_failure(const RemotePeer& peer, const std::string& reason);

  const LocalNode& self_;
  const PeerTable& peers_;
  crdt::Rng& rng_;
  Output& output_;
  std::map<PublicKey, State> states_;
  bool started_ = false;
  std::optional<crdt::Instant> dial_dead_at_;
};

}  // namespace gossip
