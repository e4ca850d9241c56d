#include "node/demo/harness/peer_links.h"

namespace node::cli {

crdt::Result<void> PeerLinks::add(std::uint16_t port) {
  const int peer = static_cast<int>(ends_.size()) + 1;
  for (const auto& [other, end] : ends_) {
    const auto there = relay_.open(end.port);
    if (!there) return there.error();
    const auto back = relay_.open(port);
    if (!back) return back.error();
    directions_[{peer, other}].lane = *there;
    directions_[{other, peer}].lane = *back;
  }
  const auto opened = relay_.open(port);
  if (!opened) return opened.error();
  ends_[peer] = {port, *opened};
  return {};
}

void PeerLinks::set_process(int peer, pid_t process) {
  ends_.at(peer).process = process;
  for (const auto& [to, callee] : ends_) {
    std::map<pid_t, std::uint16_t> lanes;
    for (const auto& [from, caller] : ends_) {
      if (from != to && caller.process) lanes[*caller.process] = lane(from, to);
    }
    relay_.divert(callee.entrance, lanes);
  }
}

void PeerLinks::retarget(int to, std::uint16_t to_port) {
  ends_.at(to).port = to_port;
  relay_.retarget(entrance(to), to_port);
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
