#include "gossip/swim/probe_order.h"

#include <cstdint>
#include <utility>

#include "gossip/swim/overlay.h"

namespace gossip {

void ProbeOrder::restart() {
  permutation_.clear();
  position_ = 0;
}

std::optional<MemberId> ProbeOrder::next() {
  if (const std::optional<MemberId> urgent = take_urgent()) return urgent;
  successors_turn_ = !successors_turn_;
  const std::optional<MemberId> target = successors_turn_ ? successor() : std::nullopt;
  return target ? target : next_in_permutation();
}

// The choice is random, because all members may have lost the same links. A probe is pointless
// once other members have confirmed the suspicion.
std::optional<MemberId> ProbeOrder::take_urgent() {
  std::erase_if(urgent_, [&](MemberId id) {
    const auto suspicion = table_.suspicions().find(id);
    const bool confirmed = suspicion != table_.suspicions().end() && suspicion->second.confirmed();
    return !table_.probeable(id) || (table_.find(id)->linked && !table_.self().sparse) || confirmed;
  });
  if (urgent_.empty()) return std::nullopt;
  std::swap(urgent_.back(), urgent_[rng_.below(urgent_.size())]);
  const MemberId taken = urgent_.back();
  urgent_.pop_back();
  return taken;
}

// A full mesh orders the members by id. A sparse cluster uses its first ring, on which neighbors
// are linked.
std::optional<MemberId> ProbeOrder::successor() const {
  const LocalMember& self = table_.self();
  const auto position = [&](MemberId id) { return self.sparse ? ring_position(id, 0) : id.value; };
  std::optional<MemberId> nearest;
  std::uint64_t least = 0;
  for (const auto& [id, member] : table_.all()) {
    if (!member.linked || member.state == Liveness::kDead) continue;
    const std::uint64_t distance = position(id) - position(self.id);  // Wraps around the ring.
    if (nearest && distance >= least) continue;
    nearest = id;
    least = distance;
  }
  return nearest;
}

std::optional<MemberId> ProbeOrder::next_in_permutation() {
  for (int pass = 0; pass < 2; ++pass) {
    while (position_ < permutation_.size()) {
      const MemberId id = permutation_[position_++];
      if (table_.probeable(id) && (!table_.self().sparse || table_.find(id)->linked)) return id;
    }
    restart();
    for (const auto& [id, member] : table_.all()) permutation_.push_back(id);
    for (std::size_t left = permutation_.size(); left > 1; --left) {
      std::swap(permutation_[left - 1], permutation_[rng_.below(left)]);
    }
  }
  return std::nullopt;
}

}  // namespace gossip
