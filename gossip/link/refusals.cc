#include "gossip/link/refusals.h"

#include <algorithm>
#include <utility>

namespace gossip {

void Refusals::record(std::string reason) {
  ++count_;
  if (recent_.size() == kRecentMax) {
    // A repeated reason replaces its own older entry, so that it does not evict the others.
    const auto same = std::ranges::find(recent_, reason);
    recent_.erase(same == recent_.end() ? recent_.begin() : same);
  }
  recent_.push_back(std::move(reason));
}

void Refusals::report(std::string reason) {
  output_.warn(reason);
  record(std::move(reason));
}

void Refusals::record_violation(const PeerConfig& peer, const std::string& reason) {
  ++violations_[peer.public_key];
  record(peer.name + kViolated + reason);
}

std::uint64_t Refusals::violations() const {
  std::uint64_t sum = 0;
  for (const auto& [peer, count] : violations_) sum += count;
  return sum;
}

}  // namespace gossip
