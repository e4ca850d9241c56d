#include "gossip/swim/peer_clocks.h"

#include <algorithm>
#include <vector>

namespace gossip {

using std::chrono::milliseconds;

std::uint64_t PeerClocks::encode(crdt::WallTime wall) {
  const milliseconds time = std::chrono::floor<milliseconds>(wall.time_since_epoch());
  return static_cast<std::uint64_t>(std::max(time, milliseconds(0)).count());
}

void PeerClocks::add(crdt::Instant now, MemberId member, std::uint64_t clock_ms) {
  constexpr std::uint64_t kClockMax = 253'402'300'800'000;  // The year 10000. Prevents overflow.
  if (clock_ms == 0 || clock_ms > kClockMax) return;
  Samples& samples = members_[member];
  if (now - samples.last > kKnownFor) samples.offsets.clear();
  if (samples.offsets.size() == kSamplesMax) samples.offsets.pop_front();
  samples.offsets.push_back(milliseconds(clock_ms) -
                            std::chrono::floor<milliseconds>(now.time_since_epoch()));
  samples.last = now;
}

std::optional<milliseconds> PeerClocks::ahead(const crdt::Now& now, MemberId member) const {
  const auto found = members_.find(member);
  if (found == members_.end() || now.steady - found->second.last > kKnownFor) return std::nullopt;
  const auto own = now.wall.time_since_epoch() - now.steady.time_since_epoch();
  return std::ranges::max(found->second.offsets) - std::chrono::floor<milliseconds>(own);
}

milliseconds PeerClocks::own_error(const crdt::Now& now, std::size_t cluster_size) const {
  const std::size_t majority = cluster_size / 2 + 1;
  std::vector<milliseconds> differing;
  for (const auto& [member, samples] : members_) {
    const milliseconds offset = ahead(now, member).value_or(milliseconds(0));
    if (std::chrono::abs(offset) > kClockTolerance) differing.push_back(offset);
  }
  if (differing.size() < majority) return {};
  // The result is the median of all clocks, if the unknown ones are taken to equal this node's.
  std::ranges::sort(differing);
  const milliseconds if_behind = differing[majority - 1];
  const milliseconds if_ahead = differing[differing.size() - majority];
  if (if_behind.count() < 0) return -if_behind;
  return if_ahead.count() > 0 ? -if_ahead : milliseconds(0);
}

}  // namespace gossip
