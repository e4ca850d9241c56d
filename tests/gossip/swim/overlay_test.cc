#include "gossip/swim/overlay.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <vector>

#include "crdt/base/rng.h"
#include "tests/support/seed.h"

namespace gossip {
namespace {

std::set<MemberId> draw_members(std::size_t count, std::uint64_t seed) {
  crdt::Rng rng(tests::seed_of(seed));
  std::set<MemberId> members;
  while (members.size() < count) members.insert({rng.next()});
  return members;
}

std::map<MemberId, Overlay> overlays_of(const std::set<MemberId>& members) {
  std::map<MemberId, Overlay> all;
  for (const MemberId member : members) all[member] = overlay_of(member, members);
  return all;
}

// Returns the number of hops along `ways` from `from` to the farthest member, or nullopt if some
// member is unreachable.
std::optional<std::size_t> depth_from(MemberId from, const std::map<MemberId, Overlay>& all,
                                      std::set<MemberId> Overlay::* ways) {
  std::set<MemberId> reached{from};
  std::vector<MemberId> edge{from};
  std::size_t depth = 0;
  for (; !edge.empty(); ++depth) {
    std::vector<MemberId> next;
    for (const MemberId member : edge) {
      for (const MemberId neighbour : all.at(member).*ways) {
        if (reached.insert(neighbour).second) next.push_back(neighbour);
      }
    }
    edge = std::move(next);
  }
  return reached.size() == all.size() ? std::optional(depth - 1) : std::nullopt;
}

TEST(Overlay, LinksAreMutualAndFew) {
  for (const std::size_t count : {1, 2, 3, 9, 33, 100}) {
    const auto all = overlays_of(draw_members(count, count));
    for (const auto& [member, overlay] : all) {
      EXPECT_LE(overlay.links.size(), 2 * Overlay::kRings);
      EXPECT_FALSE(overlay.links.contains(member));
      for (const MemberId other : overlay.links) EXPECT_TRUE(all.at(other).links.contains(member));
    }
  }
}

TEST(Overlay, BranchesAreATreeOverTheLinks) {
  for (const std::size_t count : {1, 2, 3, 9, 33, 100}) {
    const auto all = overlays_of(draw_members(count, count));
    std::size_t ends = 0;
    for (const auto& [member, overlay] : all) {
      ends += overlay.branches.size();
      EXPECT_TRUE(std::includes(overlay.links.begin(), overlay.links.end(),
                                overlay.branches.begin(), overlay.branches.end()));
      for (const MemberId other : overlay.branches) {
        EXPECT_TRUE(all.at(other).branches.contains(member));
      }
    }
    EXPECT_EQ(ends, 2 * (count - 1));  // A connected graph with count - 1 edges has no cycle.
    EXPECT_TRUE(depth_from(all.begin()->first, all, &Overlay::branches));
  }
}

TEST(Overlay, AChangeTakesTenStepsAtMostAmongAThousandMembers) {
  const std::set<MemberId> members = draw_members(1'000, 1);
  const auto all = overlays_of(members);
  std::size_t deepest = 0;
  for (const MemberId member : members) {
    deepest = std::max(deepest, depth_from(member, all, &Overlay::branches).value_or(999));
  }
  EXPECT_LE(deepest, 10u);
}

TEST(Overlay, RemovingAMemberChangesOnlyItsNeighboursLinks) {
  std::set<MemberId> members = draw_members(100, 2);
  const auto before = overlays_of(members);
  const MemberId gone = *std::next(members.begin(), 50);
  members.erase(gone);
  for (const auto& [member, overlay] : overlays_of(members)) {
    if (before.at(gone).links.contains(member)) continue;
    EXPECT_EQ(overlay.links, before.at(member).links);
  }
}

TEST(Overlay, StaysConnectedWhenThirtyOfAHundredMembersFail) {
  std::size_t apart = 0;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    const std::set<MemberId> members = draw_members(100, seed);
    auto all = overlays_of(members);
    crdt::Rng rng(tests::seed_of(seed));
    while (all.size() > 70) {
      all.erase(std::next(all.begin(), static_cast<std::ptrdiff_t>(rng.below(all.size()))));
    }
    for (auto& [member, overlay] : all) {
      std::erase_if(overlay.links, [&](MemberId other) { return !all.contains(other); });
    }
    apart += depth_from(all.begin()->first, all, &Overlay::links) ? 0 : 1;
  }
  EXPECT_LE(apart, 1u);  // In a real cluster, an isolated member links to the next live ones.
}

}  // namespace
}  // namespace gossip
