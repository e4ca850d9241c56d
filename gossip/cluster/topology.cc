#include "gossip/cluster/topology.h"

#include <utility>

#include "gossip/swim/overlay.h"

namespace gossip {

Topology::Change Topology::update() {
  if (std::exchange(revision_, peers_.revision()) == peers_.revision()) return {};
  const MemberId self = member_of(self_.key);
  std::set<MemberId> all{self};
  std::set<MemberId> living{self};
  for (const auto& [key, peer] : peers_.all()) {
    all.insert(member_of(key));
    if (!peer.dead) living.insert(member_of(key));
  }
  const bool sparse = all.size() > self_.config.mesh_max;
  const Overlay overlay = sparse ? overlay_of(self, living) : Overlay{};
  std::set<MemberId> adjacent = overlay.links;
  if (sparse && living != all) adjacent.merge(overlay_of(self, all).links);

  Change change;
  change.mode_changed = std::exchange(sparse_, sparse) != sparse;
  std::set<PublicKey> neighbors;
  branches_.clear();
  for (const auto& [key, peer] : peers_.all()) {
    if (overlay.branches.contains(member_of(key))) branches_.insert(key);
    const bool neighbor = !sparse || adjacent.contains(member_of(key));
    if (neighbor) neighbors.insert(key);
    if (neighbor != peer.neighbor) (neighbor ? change.added : change.dropped).push_back(key);
  }
  peers_.set_neighbors(neighbors);
  return change;
}

}  // namespace gossip
