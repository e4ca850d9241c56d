// Chooses the links of a sparse cluster, and the spanning tree along which changes are pushed.
//
// The members are placed on kRings rings, in a different pseudo-random order on each. A member
// links with its two neighbors on every ring. The branches are the links of a breadth-first tree
// whose root is the first member of ring 0.
//
// Each member computes this itself from the members that it considers alive. There is no election,
// and traffic has no influence. Members with different views disagree about some links.
//
// Properties:
// 1. Links and branches are symmetric.
// 2. The branches reach every member and have no cycle.
// 3. A member that joins or leaves changes only the links of its neighbors on the rings.
// 4. A member has at most 2 * kRings links. Any two of 1,000 members are at most 10 hops apart.
//
// Law and Siu (2003) show that a union of random rings stays connected despite failures.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>

#include "gossip/protocol/member.h"

namespace gossip {

struct Overlay {
  // If 30 of 100 members with eight links each fail at once, some survivor loses all its neighbors
  // in one case out of 200. It then links with the next live members.
  static constexpr std::size_t kRings = 4;

  std::set<MemberId> links;
  std::set<MemberId> branches;  // A subset of `links`.

  bool operator==(const Overlay&) const = default;
};

// Returns the member's position on a ring. It links with the member at the next greater position,
// wrapping around at the end.
[[nodiscard]] std::uint64_t ring_position(MemberId member, std::size_t ring);

// Returns the links and branches of `self`. REQUIRES members.contains(self).
[[nodiscard]] Overlay overlay_of(MemberId self, const std::set<MemberId>& members);

}  // namespace gossip
