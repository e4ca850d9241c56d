#include "node/demo/harness/peer_links.h"

namespace node::cli {

crdt::Result<std::uint16_t> PeerLinks::open(int from, int to, std::uint16_t to_port) {
  auto lane = relay_.open(to_port);
  if (lane) directions_[{from, to}].lane = *lane;
  return lane;
}

void PeerLinks::retarget(int to, std::uint16_t to_port) {
  for (const auto& [ends, direction] : directions_) {
    if (ends.second == to) relay_.retarget(direction.lane, to_port);
  }
}

void PeerLinks::set_faults(int from, int to, const LaneFaults& faults) {
  directions_.at({from, to}).faults = faults;
  update_lanes(from, to);
}

void PeerLinks::heal_all() {
  for (auto& [ends, direction] : directions_) {
    direction = {.lane = direction.lane};
    relay_.set(direction.lane, {});
  }
}

void PeerLinks::set_cut(int a, int b, bool cut) {
  directions_.at({a, b}).cut = directions_.at({b, a}).cut = cut;
  update_lanes(a, b);
}

void PeerLinks::set_isolated(int peer, bool isolated) {
  for (const auto& [ends, direction] : directions_) {
    if (ends.first == peer) set_cut(peer, ends.second, isolated);
  }
}

void PeerLinks::update_lanes(int a, int b) {
  const Direction& there = directions_.at({a, b});
  const Direction& back = directions_.at({b, a});
  relay_.set(there.lane, {there.faults, back.faults, there.cut});
  relay_.set(back.lane, {back.faults, there.faults, back.cut});
}

}  // namespace node::cli
