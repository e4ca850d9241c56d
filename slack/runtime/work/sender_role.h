// Decides which peer sends a destination's messages.
//
// The peers form a ring in the order of their OwnerRank. The *owner* is the peer that the ledger's
// hand-over count selects, starting from the first. An owner that cannot reach the receiver raises
// the count, and the next peer stays the owner for as long as it can reach it.
//
// The other peers are *standbys*. They send a message only if the owner neglects or lacks it.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "slack/runtime/work/ledger.h"

namespace slack::work {

class SenderRole {
 public:
  // Time for the previous owner's receipts to arrive, so that its messages are not repeated.
  static constexpr std::chrono::milliseconds kHandoverPause{250};
  // The same if it has left the ring. What it has sent can then only arrive through others.
  static constexpr std::chrono::milliseconds kPauseAfterLoss{50};
  // The owner can lack a message, for example while the peers' filters differ. Without
  // `takeover_after`, a standby sends it after this time if the owner reports an empty outbox.
  static constexpr std::chrono::minutes kAdoptAfter{2};

  // See OutboxPolicy::takeover_after.
  explicit SenderRole(std::optional<std::chrono::milliseconds> takeover_after)
      : takeover_after_(takeover_after) {}

  // Call it before the other methods, whenever time has passed. Returns whether `status` is a new
  // sign that another peer is sending.
  bool observe(crdt::Instant now, const OwnerRank& rank, std::uint64_t handovers,
               const DestinationStatus& status);
  // Notes a status that this peer wrote, which is no sign that another peer sends or succeeds.
  void wrote_status(crdt::WallTime written_at, crdt::WallTime succeeded_at) {
    status_time_ = written_at;
    succeeded_at_ = succeeded_at;
  }
  // These note whether this peer has just reached the receiver.
  void failed() { failed_at_ = now_; }
  void succeeded() { failed_at_ = crdt::Instant::min(); }

  [[nodiscard]] bool owner() const { return rank_.working && distance() == 0; }
  // Whether this peer has become the owner, and waits for the previous one to finish.
  [[nodiscard]] bool awaits_predecessor() const { return awaits_predecessor_; }
  [[nodiscard]] bool alone() const { return rank_.count <= 1; }
  // Whether this peer should now send a message that it has had since `queued_at`. Signs of other
  // peers count up to `claimed_at`, the last one from a peer that may have the message.
  [[nodiscard]] bool may_send(crdt::Instant queued_at, bool has_tried = true,
                              crdt::Instant claimed_at = crdt::Instant::max()) const;
  // Whether this peer should send a message out of turn. Peers that see different rings can hand
  // over to each other without a pause, and never to this one. It therefore waits only until they
  // have failed for half a period per peer, counted from `due_at`. A peer that has just failed
  // itself keeps to its turn, or all would repeat a message at the end of an outage.
  [[nodiscard]] bool has_waited_out_failures(crdt::Instant due_at) const;
  // Returns the hand-over count that makes the peer after this one the owner.
  [[nodiscard]] std::uint64_t next_handovers() const { return handovers_ + distance() + 1; }

 private:
  // What has happened between two calls of observe().
  enum class Change {
    kNone,
    kHandedOver,     // An owner has raised the count, and so has stopped sending.
    kBecameOwner,    // The ring has changed, so the previous owner may not know yet.
    kBecameStandby,  // The same, seen from the previous owner.
  };

  // The first and the last hand-over since another peer has delivered a message.
  struct Failures {
    crdt::Instant first;
    crdt::Instant last;
  };

  // Whether the previous owner has had time to finish, and shows no sign of sending.
  [[nodiscard]] bool predecessor_is_done() const;
  // Returns how many steps this peer is after the owner in the ring.
  [[nodiscard]] std::size_t distance() const;

  std::optional<std::chrono::milliseconds> takeover_after_;
  crdt::Instant now_{};
  OwnerRank rank_;
  std::uint64_t handovers_ = 0;
  crdt::Instant handed_over_at_ = crdt::Instant::min();
  std::chrono::milliseconds pause_ = kHandoverPause;
  bool owner_idle_ = false;
  bool observed_ = false;
  // The ring has changed, and the previous owner may still have a request under way.
  bool awaits_predecessor_ = false;
  crdt::WallTime status_time_{};
  crdt::Instant heard_at_ = crdt::Instant::min();      // When another peer last wrote the status.
  crdt::Instant displaced_at_ = crdt::Instant::min();  // When the ring last made it a standby.
  crdt::WallTime succeeded_at_{};
  std::optional<Failures> failures_;
  crdt::Instant failed_at_ = crdt::Instant::min();  // Of this peer. A success clears it.
};

}  // namespace slack::work
