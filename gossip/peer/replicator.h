// Owns the components that move data over established links. Routes messages to them and fixes the
// order in which they run. It never opens or closes a link.
#pragma once

#include <cstdint>
#include <optional>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "crdt/repository/repository.h"
#include "gossip/cluster/peer_profiles.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/cluster/topology.h"
#include "gossip/link/link.h"
#include "gossip/link/link_error.h"
#include "gossip/link/local_node.h"
#include "gossip/link/refusals.h"
#include "gossip/peer/departure.h"
#include "gossip/peer/removal_request.h"
#include "gossip/protocol/output.h"
#include "gossip/receive/answer_receiver.h"
#include "gossip/receive/cursor_tracker.h"
#include "gossip/receive/fragment_assembler.h"
#include "gossip/receive/holder_query.h"
#include "gossip/receive/offer_receiver.h"
#include "gossip/receive/push_buffer.h"
#include "gossip/receive/push_receiver.h"
#include "gossip/receive/retention_guard.h"
#include "gossip/receive/scan_starter.h"
#include "gossip/recovery/anti_entropy.h"
#include "gossip/recovery/catch_up_state.h"
#include "gossip/recovery/fork_detector.h"
#include "gossip/recovery/reconciler.h"
#include "gossip/recovery/repairer.h"
#include "gossip/send/announcer.h"
#include "gossip/send/answer_sender.h"
#include "gossip/send/broadcast_tree.h"
#include "gossip/send/offer_sender.h"
#include "gossip/send/push_sender.h"
#include "gossip/send/roster_sync.h"
#include "gossip/sync/unacknowledged_writes.h"

namespace gossip {

class Replicator {
 public:
  Replicator(const LocalNode& self, crdt::Repository& repository, LinkTable& links,
             const PeerTable& peers, const Topology& topology, PeerProfiles& profiles,
             Refusals& refusals, crdt::Rng& rng, Output& output);

  // Reads the roster and the cursors from the store.
  void load();

  void on_established(crdt::Instant now, Link& link);
  // Call this before the link is erased.
  void on_closed(crdt::Instant now, const Link& link);
  // Ignores Hello, Swim and Addresses. REQUIRES an established link.
  [[nodiscard]] LinkResult on_message(crdt::Instant now, Link& link, const Message& message);

  void tick(crdt::Instant now) { anti_entropy_.tick(now); }
  // Returns false if the link is no longer needed. The caller must then close it.
  [[nodiscard]] bool tick(crdt::Instant now, Link& link);

  // The three steps that end a batch, in order.
  // 1. Applies the buffered pushes that have become applicable.
  void apply_buffered(crdt::Instant now);
  // 2. Advances the cursors and this node's roster status and catch-up state.
  void settle(crdt::Instant now, crdt::Instant last_event);
  // 3. Produces offers, requests and answers, and flushes all links.
  void send(crdt::Instant now);

  // Returns `now` if another batch is needed at once.
  [[nodiscard]] std::optional<crdt::Instant> wake_at(crdt::Instant now) const;
  // Bytes sent for set reconciliation and anti-entropy checks.
  [[nodiscard]] std::uint64_t comparison_bytes() const {
    return reconciler_.bytes_sent() + anti_entropy_.bytes_sent();
  }

  [[nodiscard]] PushSender& pushes() { return pushes_; }
  [[nodiscard]] OfferSender& offers() { return offers_; }
  [[nodiscard]] BroadcastTree& tree() { return tree_; }
  [[nodiscard]] Announcer& announcer() { return announcer_; }
  [[nodiscard]] RosterSync& roster_sync() { return roster_sync_; }
  [[nodiscard]] Repairer& repairer() { return repairer_; }
  [[nodiscard]] RetentionGuard& retention() { return retention_; }
  [[nodiscard]] HolderQuery& holder_query() { return holder_query_; }
  [[nodiscard]] RemovalRequest& removal() { return removal_; }
  [[nodiscard]] const Departure& departure() const { return departure_; }
  [[nodiscard]] const CatchUpState& catch_up() const { return catch_up_; }
  [[nodiscard]] const AntiEntropy& anti_entropy() const { return anti_entropy_; }

 private:
  LinkResult on_resume(crdt::Instant now, Link& link, const Resume& resume);
  void on_linked(crdt::Instant now, Link& link, const Linked& linked);
  void fill_outbox(crdt::Instant now, Link& link);
  void rescan_all(crdt::Instant now);

  crdt::Repository& repository_;
  LinkTable& links_;
  const PeerTable& peers_;
  PeerProfiles& profiles_;
  Output& output_;

  // Each component depends only on those above it.
  UnacknowledgedWrites unacknowledged_;
  AnswerSender answers_;
  OfferSender offers_;
  BroadcastTree tree_;
  PushSender pushes_;
  Announcer announcer_;
  RosterSync roster_sync_;

  CatchUpState catch_up_;
  ForkDetector forks_;
  Reconciler reconciler_;
  Repairer repairer_;
  AntiEntropy anti_entropy_;

  RetentionGuard retention_;
  PushBuffer buffer_;
  FragmentAssembler assembler_;
  CursorTracker cursors_;
  ScanStarter scans_;
  PushReceiver push_receiver_;
  OfferReceiver offer_receiver_;
  AnswerReceiver answer_receiver_;
  HolderQuery holder_query_;

  Departure departure_;
  RemovalRequest removal_;
};

}  // namespace gossip
