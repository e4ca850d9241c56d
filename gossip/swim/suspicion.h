// Computes how long a suspected member has to refute the suspicion.
//
// With one accuser, the timeout is the longest, because that accuser may be the one with the
// problem. Each independent confirmation shortens it, the first ones most, down to the shortest.
//
// This is "Local Health Aware Suspicion" from Lifeguard (arXiv 1707.00788):
// max - (max - min) * log(confirmations + 1) / log(expected + 1).
#pragma once

#include <chrono>
#include <cstddef>
#include <set>

#include "crdt/base/instant.h"
#include "gossip/protocol/member.h"

namespace gossip {

struct SuspicionLimits {
  std::chrono::milliseconds shortest;
  std::chrono::milliseconds longest;
};

class Suspicion {
 public:
  // Lifeguard's value. More would hardly shorten the timeout, and each costs a message to every
  // member.
  static constexpr std::size_t kConfirmationsMax = 3;

  // `expected` is the number of other members that could confirm. It is capped at
  // kConfirmationsMax.
  Suspicion(crdt::Instant now, MemberId accuser, std::size_t expected);

  // Returns true if `accuser` is new and the suspicion was not fully confirmed yet.
  bool confirm(MemberId accuser);
  // Records evidence that needs no confirmation.
  void set_certain() { certain_ = true; }

  [[nodiscard]] bool confirmed() const;  // Whether the timeout has reached its minimum.
  [[nodiscard]] MemberId first_accuser() const { return first_; }
  [[nodiscard]] crdt::Instant ends(const SuspicionLimits& limits) const;

  // Extends the timeout by the time for which this process was stalled.
  void postpone(crdt::SteadyClock::duration by) { since_ += by; }

 private:
  crdt::Instant since_;
  MemberId first_;
  std::set<MemberId> others_;
  std::size_t expected_;
  bool certain_ = false;
};

}  // namespace gossip
