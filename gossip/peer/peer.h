// The gossip state machine of one node. It turns link events and local changes into Output.
//
// The caller drives it in batches, each inside one store transaction:
//   1. Deliver events: link_opened(), link_bytes(), link_closed(), dial_failed(), wake(), push().
//   2. Call batch_end() and commit the transaction.
//   3. Perform take_output(), and call wake() again at wake_at().
// Output must not leave before the commit, because an acknowledgement means "durable here".
//
// A peer that violates the protocol loses its link, and a LogLine gives the reason. Only the
// messages before the violation take effect. docs/design/replication.md lists the components.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "crdt/repository/repository.h"
#include "gossip/peer/side.h"
#include "gossip/peer/status.h"
#include "gossip/protocol/config.h"
#include "gossip/protocol/output.h"
#include "gossip/protocol/peer_limits.h"
#include "gossip/protocol/prologue.h"
#include "gossip/roster/roster.h"
#include "gossip/swim/owner_selection.h"
#include "gossip/sync/anti_entropy_checker.h"

namespace gossip {

class BulletinBoard;

class Peer : public PeerLimits {
 public:
  // `self` is the replica id of this epoch. `repository` must outlive the Peer.
  Peer(Config config, std::string name, const crdt::Rng::Seed& seed, crdt::ReplicaId self,
       crdt::Repository& repository);
  ~Peer();

  // --- Events ---

  // `address` is the dialled address, or empty for an accepted connection. `from` is the remote
  // "host:port", if known.
  void link_opened(crdt::Instant now, LinkId link, const std::string& address,
                   const std::string& from = {});
  // Returns false if the bytes held only routine probes and their answers.
  bool link_bytes(crdt::Instant now, LinkId link, crdt::BytesView bytes);
  void link_closed(crdt::Instant now, LinkId link, const std::string& reason);
  void dial_failed(crdt::Instant now, const std::string& address, const std::string& reason);
  void wake(crdt::Instant now);

  // Sends a local change, logged as row `seq`, to every peer that is up to date.
  void push(std::uint64_t seq, const crdt::Change& change);
  // The same for another node's change that did not arrive over a link, such as an import.
  void relay(std::uint64_t seq, const crdt::Change& change);
  // Validates, stores and sends a roster entry or invitation that an operator has signed.
  [[nodiscard]] crdt::Result<void> submit(const crdt::Record& entry);

  // Ends the batch and turns the queued messages into frames.
  void batch_end(crdt::Instant now);
  [[nodiscard]] Output take_output();
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

  // --- Settings ---

  // Sets the wall time, which is sent to other peers and decides whether tokens have expired.
  void set_wall_time(crdt::WallTime now);
  // See PeerClocks::own_error() and PeerClocks::ahead().
  [[nodiscard]] std::chrono::milliseconds clock_error(const crdt::Now& now) const;
  // The wall time, corrected by clock_error().
  [[nodiscard]] crdt::WallTime cluster_time(const crdt::Now& now) const {
    return now.wall - clock_error(now);
  }
  [[nodiscard]] std::optional<std::chrono::milliseconds> clock_ahead(const crdt::Now& now,
                                                                     const PublicKey& key) const;
  // A peer that moves the retention cutoff beyond `limit` is refused.
  void limit_retention_cutoff(const crdt::CutoffLimit& limit);
  // Sets whether this node may own work. True by default.
  void set_may_own_work(bool may_own_work);
  // Replaces these fields of the Config. Linked peers learn the first two with the next batch.
  void reconfigure(std::uint64_t signing_fingerprint, std::uint16_t keep_days,
                   crdt::Bytes member_secrets);

  // --- Durability of local writes ---

  // Whether a linked peer was sent row `seq` and has not acknowledged it. A suspected peer counts,
  // because it may be serving requests. Its link closes if it is declared dead.
  [[nodiscard]] bool awaited(std::uint64_t seq) const;
  // Speeds up holders(seq): sends delayed offers, and asks the peers without a link. Repeated calls
  // are throttled.
  void inquire(crdt::Instant now, std::uint64_t seq);
  // Returns every other peer and whether it has stored the log up to row `seq`.
  [[nodiscard]] std::vector<Holder> holders(std::uint64_t seq) const;
  // Checks that every peer has stored all that any peer had when `check` began, and returns the
  // names of those not yet confirmed. Start with an empty check, and call again until the result
  // is empty. A peer that is unreachable or catching up restarts the check.
  [[nodiscard]] std::vector<std::string> unconfirmed_peers(ReplicationCheck& check);

  // --- Removal without data loss (gossip/peer/departure.h) ---

  // Asks the peer with this key to hand over its data and then store `entry`, which removes it.
  // Replaces the previous request. Returns false if there is no link with that peer.
  [[nodiscard]] bool start_removal(const PublicKey& key, const crdt::Record& entry);
  // Lets that peer resume, unless it has already stored the entry.
  void cancel_removal();
  [[nodiscard]] RemovalProgress removal_progress() const;
  // Whether this node is being removed. Each write delays the removal, so make none.
  [[nodiscard]] bool leaving() const;

  // --- Connectivity ---

  // Whether every neighbor is linked and every other peer is alive. Joining peers are ignored.
  [[nodiscard]] bool complete() const;
  struct Reach {
    std::size_t others = 0;  // Peers other than this node.
    std::size_t linked = 0;  // Peers with an established link to this node.
  };
  [[nodiscard]] Reach reach() const;
  // Counts the neighbors that respond, and the live peers behind them. With `only_scanned`, a
  // neighbor counts only once this node has scanned its log to the end.
  [[nodiscard]] Side side(crdt::Instant now, bool only_scanned) const;
  // Asks every linked peer for a response, so that side() notices an idle link that has failed.
  void ping_links();
  // Whether every neighbor is linked and this node has scanned its log to the end.
  [[nodiscard]] bool synchronized() const;
  // Whether every neighbor is linked and has scanned the local log to the end.
  [[nodiscard]] bool pushes_to_all() const;

  // --- Ownership of background work ---

  // Whether this node owns the work named `key`. If all peers have the same view, exactly one of
  // those that are alive, ready and caught up does (gossip/swim/owner_selection.h). If `feature` is
  // set, only the peers that run its highest version are considered.
  [[nodiscard]] bool owns(std::string_view key, std::string_view feature = {}) const;
  // This node's position in the line of succession for that work.
  [[nodiscard]] OwnerRank owner_rank(std::string_view key, std::string_view feature) const;
  // The same among all live members, so it does not change when one stops being ready.
  [[nodiscard]] OwnerRank live_rank(std::string_view key, std::string_view feature) const;
  // Whether another member, alive or not, has last announced exactly this version of `feature`.
  [[nodiscard]] bool some_member_runs(std::string_view feature, std::uint16_t version) const;
  // Whether another ready member could own all the work that this one can.
  [[nodiscard]] bool has_substitute() const;
  // Counts the times that this peer may have received work in progress: another peer stopped being
  // ready, or this one became ready again.
  [[nodiscard]] std::uint64_t takeovers() const;

  // --- Status ---

  // Sorted by name.
  [[nodiscard]] std::vector<PeerStatus> status() const;
  // Returns nothing without a link, and until a probe on it was answered.
  [[nodiscard]] std::optional<std::chrono::microseconds> round_trip(const PublicKey& key) const;
  [[nodiscard]] std::chrono::microseconds longest_round_trip() const;
  // What the members say about themselves.
  [[nodiscard]] BulletinBoard& bulletins();
  [[nodiscard]] const Roster& roster() const;
  // This node's roster status, or nullptr if it has no entry.
  [[nodiscard]] const RosterStatus* self() const;
  [[nodiscard]] std::uint64_t incarnation() const;
  // The longest retention period that another peer has announced.
  [[nodiscard]] std::uint16_t keep_days_max() const;
  // Whether other peers see two processes with this node's key.
  [[nodiscard]] bool duplicate_identity() const;
  // The last unknown key that was rejected within ten minutes.
  [[nodiscard]] std::optional<PublicKey> unknown_peer() const;
  // How often a peer's cursor showed that this store has lost log rows.
  [[nodiscard]] std::uint64_t rollbacks_found() const;
  // How often input from other nodes was refused, and the latest reasons.
  [[nodiscard]] std::uint64_t refusal_count() const;
  [[nodiscard]] const std::deque<std::string>& last_refusals() const;
  // The protocol violations of all other peers.
  [[nodiscard]] std::uint64_t violations() const;
  // The results of anti-entropy checks.
  [[nodiscard]] const AntiEntropyChecker& anti_entropy_checker() const;
  // Bytes sent for set reconciliation and anti-entropy checks, without the names that checks found.
  [[nodiscard]] std::uint64_t compare_bytes() const;
  // Documents that had two states under one version vector and were merged here.
  [[nodiscard]] std::uint64_t documents_united() const;

 private:
  struct Components;

  void update_topology(crdt::Instant now);
  void update_liveness(crdt::Instant now);

  std::unique_ptr<Components> parts_;
  crdt::Instant last_event_{};
  crdt::WallTime wall_;
};

}  // namespace gossip
