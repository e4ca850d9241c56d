// Overlay: who links with whom where members are too many for all to link with all, and over which
// of these links a change goes at once.
//
// Shape    members stand on kRings rings, on each in another order. Everybody links with those next
//          to it on each. The branches are a tree over these links: from each member one of the
//          shortest ways to the one that stands first.
//          Everybody computes this by itself, from whom it takes for alive: nobody elects, and no
//          traffic shapes it. Where two differ in that, they differ in some of the links.
// Size     2 * kRings links a member at most; a way of 10 links between any two of 1,000 members.
// Laws     links and branches are mutual. The branches reach every member and hold no circle. Who
//          comes or goes changes the links of its neighbours on the rings, and nobody else's.
// Source   Law, Siu 2003: rings in random orders hold together whatever breaks.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>

#include "gossip/protocol/member.h"

namespace gossip {

struct Overlay {
  // With eight links, 30 of 100 members that die at once leave one of the others without a
  // neighbour in one of 200 such disasters; it links with the next ones alive.
  static constexpr std::size_t kRings = 4;

  std::set<MemberId> links;
  std::set<MemberId> branches;  // Among `links`.

  bool operator==(const Overlay&) const = default;
};

// Where a member stands on a ring: each links with whoever has the next greater place, and after
// the greatest comes the least.
[[nodiscard]] std::uint64_t ring_position(MemberId member, std::size_t ring);

// As `self`, one of `members`, has it.
[[nodiscard]] Overlay overlay_of(MemberId self, const std::set<MemberId>& members);

}  // namespace gossip
