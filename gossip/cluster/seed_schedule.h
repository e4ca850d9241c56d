// SeedSchedule: decides when to dial the seeds. Rounds run only while a member is unreachable, with
// exponential backoff.
#pragma once

#include <chrono>
#include <optional>
#include <set>

#include "crdt/base/backoff.h"
#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "gossip/crypto/noise_keys.h"

namespace gossip {

class SeedSchedule {
 public:
  // Each pause is shortened by up to half, at random, so that two peers rarely dial each other at
  // once. The shortest pause lets the ordinary dials of both sides go first.
  static constexpr std::chrono::milliseconds kPauseMin{1'200};
  // Bounds the delay after a seed's name begins to resolve.
  static constexpr std::chrono::milliseconds kPauseMax{15'000};

  // Returns whether to run a round now. A newly unreachable member restarts the backoff.
  [[nodiscard]] bool round_due(crdt::Instant now, std::set<PublicKey> unreachable, crdt::Rng& rng);

  // Restarts the backoff at the next round_due(). Call it when there is a new address to try.
  void restart() { restart_ = true; }

  [[nodiscard]] std::optional<crdt::Instant> wake_at() const { return round_at_; }

 private:
  [[nodiscard]] crdt::Instant after_pause(crdt::Instant now, crdt::Rng& rng) const;

  std::set<PublicKey> unreachable_;
  std::optional<crdt::Instant> round_at_;  // Absent while all members are reachable.
  crdt::Backoff<std::chrono::milliseconds> pause_{kPauseMin, kPauseMax};
  bool restart_ = false;
};

}  // namespace gossip
