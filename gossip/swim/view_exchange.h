// Recovers the membership updates that dissemination has missed.
//
// A view is one node's state of all members. Probes and their replies carry a digest of it. If the
// digests differ although the member table has been stable, this node sends its whole view, and
// the other member replies with every state that supersedes it.
#pragma once

#include <chrono>
#include <cstdint>

#include "crdt/base/backoff.h"
#include "crdt/base/instant.h"
#include "gossip/protocol/member.h"
#include "gossip/swim/disseminator.h"
#include "gossip/swim/member_table.h"

namespace gossip {

class ViewExchange {
 public:
  // The pause after a change of the table. It doubles with each exchange that changes nothing,
  // because the digests of nodes with different member lists never become equal.
  static constexpr std::chrono::seconds kPauseMin{5};
  static constexpr std::chrono::seconds kPauseMax{600};

  ViewExchange(const MemberTable& table, Disseminator& disseminator)
      : table_(table), disseminator_(disseminator) {}

  void start(crdt::Instant now);
  // Sends this node's view if the digests in `message` differ and an exchange is due.
  void compare_digests(crdt::Instant now, MemberId from, const Swim& message);
  // Replies to a kView message whose updates have already been applied.
  void on_view(MemberId from, const Swim& message);

 private:
  void restart_pause_if_changed();

  const MemberTable& table_;
  Disseminator& disseminator_;
  crdt::Backoff<std::chrono::seconds> pause_{kPauseMin, kPauseMax};
  crdt::Instant exchange_at_{};  // The earliest time of the next exchange.
  std::uint64_t revision_ = 0;   // The table's revision when the pause last restarted.
};

}  // namespace gossip
