#include "gossip/cluster/seed_schedule.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "crdt/base/deadline.h"

namespace gossip {

bool SeedSchedule::round_due(crdt::Instant now, std::set<PublicKey> unreachable, crdt::Rng& rng) {
  const bool grew = !std::includes(unreachable_.begin(), unreachable_.end(), unreachable.begin(),
                                   unreachable.end());
  const bool restart = std::exchange(restart_, false) || grew;
  unreachable_ = std::move(unreachable);
  if (unreachable_.empty()) {
    round_at_.reset();
    return false;
  }
  if (restart) {
    pause_.reset();
    keep_earliest(round_at_, after_pause(now, rng));
  }
  if (!round_at_ || now < *round_at_) return false;
  pause_.increase();
  round_at_ = after_pause(now, rng);
  return true;
}

crdt::Instant SeedSchedule::after_pause(crdt::Instant now, crdt::Rng& rng) const {
  const std::uint64_t jitter_ms =
      rng.below(static_cast<std::uint64_t>(pause_.delay().count()) / 2 + 1);
  return now + pause_.delay() - std::chrono::milliseconds(jitter_ms);
}

}  // namespace gossip
