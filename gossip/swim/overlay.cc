#include "gossip/swim/overlay.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <numeric>
#include <utility>
#include <vector>

#include "crdt/base/check.h"
#include "crdt/base/hash64.h"

namespace gossip {
namespace {

using Index = std::uint32_t;  // A position in the sorted list of members.
using Neighbours = std::array<Index, 2 * Overlay::kRings>;

// The order of the members on one ring.
std::vector<Index> ring_of(const std::vector<MemberId>& members, std::size_t ring) {
  std::vector<std::pair<std::uint64_t, Index>> placed;
  placed.reserve(members.size());
  for (const MemberId member : members) {
    placed.emplace_back(ring_position(member, ring), placed.size());
  }
  std::sort(placed.begin(), placed.end());
  std::vector<Index> order;
  order.reserve(placed.size());
  for (const auto& [at, index] : placed) order.push_back(index);
  return order;
}

// Returns each member's parent in a breadth-first search from `first`. A member without a parent
// maps to itself.
std::vector<Index> parents_from(Index first, const std::vector<Neighbours>& neighbours) {
  std::vector<Index> parents(neighbours.size());
  std::iota(parents.begin(), parents.end(), Index{0});
  std::vector<Index> reached{first};
  for (std::size_t next = 0; next < reached.size(); ++next) {
    for (const Index neighbour : neighbours[reached[next]]) {
      if (neighbour == first || parents[neighbour] != neighbour) continue;
      parents[neighbour] = reached[next];
      reached.push_back(neighbour);
    }
  }
  return parents;
}

}  // namespace

std::uint64_t ring_position(MemberId member, std::size_t ring) {
  return crdt::mix64(member.value + crdt::mix64(ring + 1));
}

Overlay overlay_of(MemberId self, const std::set<MemberId>& ordered) {
  const std::vector<MemberId> members(ordered.begin(), ordered.end());
  const auto found = std::lower_bound(members.begin(), members.end(), self);
  CHECK(found != members.end() && *found == self);
  const auto here = static_cast<Index>(found - members.begin());
  std::vector<Neighbours> neighbours(members.size());
  Index first = 0;
  for (std::size_t ring = 0; ring < Overlay::kRings; ++ring) {
    const std::vector<Index> order = ring_of(members, ring);
    if (ring == 0) first = order.front();
    for (std::size_t i = 0; i < order.size(); ++i) {
      const Index next = order[(i + 1) % order.size()];
      neighbours[order[i]][2 * ring] = next;
      neighbours[next][2 * ring + 1] = order[i];
    }
  }
  Overlay overlay;
  for (const Index neighbour : neighbours[here]) {
    if (neighbour != here) overlay.links.insert(members[neighbour]);
  }
  const std::vector<Index> parents = parents_from(first, neighbours);
  for (Index index = 0; index < parents.size(); ++index) {
    if (index == here || (parents[index] != here && parents[here] != index)) continue;
    overlay.branches.insert(members[index]);
  }
  return overlay;
}

}  // namespace gossip
