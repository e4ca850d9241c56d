// Runs the removal that POST /peers/remove has requested, and replies when its result is known.
// gossip/peer/departure.h describes the exchange with the leaving peer.
#pragma once

#include <chrono>
#include <optional>

#include "crdt/base/instant.h"
#include "crdt/repository/repository.h"
#include "gossip/peer/peer.h"
#include "gossip/roster/entry.h"
#include "node/admin/api.h"
#include "node/audit/writer.h"
#include "node/core/effects.h"

namespace node {

class PendingRemoval {
 public:
  // A healthy peer needs a few round trips. The rest is for a backlog of changes.
  static constexpr std::chrono::seconds kTimeout{10};

  struct Order {
    gossip::Member member;  // As `entry` describes it.
    crdt::Record entry;
    slack::AuditEvent audit;
    std::chrono::milliseconds timeout = kTimeout;
  };

  PendingRemoval(crdt::Repository& repository, Effects& effects)
      : repository_(repository), effects_(effects) {}

  // Refuses the request if another removal is running or the peer is not linked.
  // REQUIRES context.peer.
  void start(AdminContext& context, const AdminRequest& request, Order order);
  // Call this in every batch, before `peer` ends it.
  void tick(const crdt::Now& now, gossip::Peer& peer);
  // Ends the attempt with the next tick if its client has disconnected.
  void cancel(ExchangeId exchange);

  [[nodiscard]] bool idle() const { return !running_; }
  [[nodiscard]] std::optional<crdt::Instant> wake_at(crdt::Instant now,
                                                     const gossip::Peer& peer) const;

 private:
  struct Running {
    Order order;
    ExchangeId exchange;
    crdt::Instant until;
    std::optional<AuditWriter> audit;  // Reset once the entry is written.
  };

  // Whether the result is known before the timeout.
  [[nodiscard]] bool decided(const gossip::Peer& peer) const;
  [[nodiscard]] HttpReply result(const gossip::Peer& peer) const;

  crdt::Repository& repository_;
  Effects& effects_;
  std::optional<Running> running_;
};

}  // namespace node
