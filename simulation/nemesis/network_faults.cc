#include "simulation/nemesis/network_faults.h"

#include <algorithm>

#include "simulation/plan/written_faults.h"

namespace simulation {
namespace {

constexpr Duration kFlapPeriod = 1'500ms;
constexpr std::size_t kReplaysMax = 5;
constexpr Duration kIsolatedWithin = 20s;  // Each node makes about a dozen changes in this time.

}  // namespace

// --- Partitions ---

// Returns both directions between `side` and the other nodes.
NetworkFaults::Pairs NetworkFaults::across(const std::set<NodeIndex>& side) const {
  Pairs pairs;
  for (NodeIndex a = 0; a < cluster_.size(); ++a) {
    for (NodeIndex b = 0; b < cluster_.size(); ++b) {
      if (side.contains(a) != side.contains(b)) pairs.emplace_back(a, b);
    }
  }
  return pairs;
}

// Arranges the nodes in a ring. Returns the pairs to cut so that each node reaches only a majority
// around it. If `narrow`, that is the smallest one. Otherwise a ring of five has no gaps.
NetworkFaults::Pairs NetworkFaults::ring_gaps(bool narrow) const {
  const std::size_t nodes = cluster_.size();
  const std::size_t wide = nodes / 4 + (nodes > 2 ? 1 : 0) - (nodes > 3 && nodes % 4 == 0 ? 1 : 0);
  const std::size_t reach = narrow ? (nodes / 2 + 1) / 2 : wide;
  Pairs pairs;
  for (NodeIndex a = 0; a < nodes; ++a) {
    for (NodeIndex b = 0; b < nodes; ++b) {
      const std::size_t apart = std::min((a + nodes - b) % nodes, (b + nodes - a) % nodes);
      if (apart > reach) pairs.emplace_back(a, b);
    }
  }
  return pairs;
}

void NetworkFaults::begin_partition(const Fault& fault) {
  const std::set<NodeIndex> side(fault.nodes.begin(), fault.nodes.end());
  const bool reset = fault.amount % 2 == 1;  // Otherwise connections stay open and deliver nothing.
  Pairs pairs = across(side);
  switch (fault.kind) {
    case FaultKind::kOneWay:
      std::erase_if(pairs, [&](const auto& pair) { return !side.contains(pair.first); });
      break;
    case FaultKind::kBridge: {
      const NodeIndex bridge = fault.salt % cluster_.size();
      std::erase_if(
          pairs, [&](const auto& pair) { return pair.first == bridge || pair.second == bridge; });
      break;
    }
    case FaultKind::kRing:
      pairs = ring_gaps(fault.amount == kFullEffect);
      break;
    case FaultKind::kFlapping:
      return flap(pairs, scheduler_.now() + fault.lasts,
                  kFlapPeriod + Duration(fault.salt % 2'000'000));
    case FaultKind::kSwizzle:
      return swizzle(fault);
    default:
      break;
  }
  cut(pairs, fault.lasts, reset);
}

void NetworkFaults::cut(const Pairs& pairs, Duration lasts, bool reset) {
  Network& network = cluster_.network();
  for (const auto& [from, to] : pairs) {
    if (reset && from < to) network.reset_between(from, to);
    network.block(from, to);
  }
  timer_.later(lasts, [this, pairs] {
    for (const auto& [from, to] : pairs) cluster_.network().unblock(from, to);
  });
}

void NetworkFaults::flap(const Pairs& pairs, Time until, Duration period) {
  if (scheduler_.now() >= until) return;
  cut(pairs, period / 2, false);
  timer_.later(period, [this, pairs, until, period] { flap(pairs, until, period); });
}

void NetworkFaults::isolate(NodeIndex node, Duration lasts, bool reset) {
  cut(across({node}), lasts, reset);
}

// Cuts the links one by one until every node is isolated, so that no two nodes have the same data
// of a third.
void NetworkFaults::isolate_gradually(const Fault& fault) {
  RandomStream random(fault.salt, "part");
  for (NodeIndex a = 0; a < cluster_.size(); ++a) {
    for (NodeIndex b = a + 1; b < cluster_.size(); ++b) {
      const Time at = std::max(Time{}, fault.at - random.between(0us, kIsolatedWithin));
      scheduler_.at(at, [this, a, b, until = fault.at] {
        if (timer_.healed()) return;
        timer_.active_until(until);
        cut({{a, b}, {b, a}}, until - scheduler_.now() + 1s, false);
      });
    }
  }
}

// Isolates each node at some time in the fault's first half, and reconnects it in the second.
void NetworkFaults::swizzle(const Fault& fault) {
  RandomStream random(fault.salt, "swizzle");
  const Duration half = fault.lasts / 2;
  for (const NodeIndex node : fault.nodes) {
    const Duration from = random.between(0us, half);
    const Duration until = half + random.between(0us, half);
    timer_.later(from, [this, node, lasts = until - from] { isolate(node, lasts); });
  }
}

void NetworkFaults::mute_permanently(const std::set<NodeIndex>& side) {
  for (const auto& [from, to] : across(side)) {
    if (side.contains(from)) cluster_.network().block(from, to);
  }
}

void NetworkFaults::flap_permanently(const std::set<NodeIndex>& side) {
  flap(across(side), kForever, kFlapPeriod);
}

// --- Links ---

void NetworkFaults::change_conditions(NodeIndex node,
                                      const std::function<void(LinkConditions&)>& change) {
  for (NodeIndex other = 0; other < cluster_.size(); ++other) {
    if (other == node) continue;
    change(cluster_.network().conditions(node, other));
    change(cluster_.network().conditions(other, node));
  }
}

void NetworkFaults::begin_link_fault(const Fault& fault, NodeIndex node) {
  // The new links pass through FaultyPeers.
  if (fault.kind == FaultKind::kProtocolViolation) return cluster_.network().reset_links(node);
  if (fault.kind == FaultKind::kReplay) return replay(fault, node);
  if (fault.kind == FaultKind::kSlowLink && fault.salt % 2 == 1) {
    return slow_one_direction(fault, node);
  }
  change_conditions(node, [&](LinkConditions& conditions) {
    // Affects between one segment in 100,000 and one in ten.
    const std::uint64_t per_million = 10 + fault.amount * fault.amount / 10;
    if (fault.kind == FaultKind::kResets) conditions.reset_per_million = per_million;
    if (fault.kind == FaultKind::kFlips) conditions.flip_per_million = per_million;
    if (fault.kind == FaultKind::kDrips) conditions.read_bytes_max = 1 + fault.amount % 16;
    if (fault.kind == FaultKind::kSlowLink) conditions.delay_mean = Duration(fault.amount * 2'000);
  });
  timer_.later(fault.lasts, [this, node] {
    change_conditions(node, [this](LinkConditions& conditions) {
      conditions = cluster_.network().default_conditions();
    });
  });
}

// Slows only the direction from one other node. Third peers then report that node's changes before
// the changes arrive.
void NetworkFaults::slow_one_direction(const Fault& fault, NodeIndex node) {
  const std::uint64_t others = std::max<std::uint64_t>(cluster_.size() - 1, 1);
  const NodeIndex from = (node + 1 + fault.salt / 2 % others) % cluster_.size();
  Network& network = cluster_.network();
  network.conditions(from, node).delay_mean = Duration(fault.amount * 2'000);
  timer_.later(fault.lasts, [&network, from, node] {
    network.conditions(from, node) = network.default_conditions();
  });
}

void NetworkFaults::replay(const Fault& fault, NodeIndex node) {
  for (std::uint64_t i = 0; i <= fault.amount % kReplaysMax; ++i) {
    const Duration delay = fault.lasts * static_cast<int>(i) / static_cast<int>(kReplaysMax);
    timer_.later(delay, [this, node, salt = fault.salt + i] {
      RandomStream random(salt, "replay");
      cluster_.network().replay(node, random);
    });
  }
}

// No user waits for these calls, so these faults do not affect Nemesis::fault_free().
void NetworkFaults::begin_slack_fault(const Fault& fault) {
  for (const NodeIndex node : fault.nodes) {
    SlackConditions& conditions = cluster_.api().conditions(node);
    const std::uint64_t percent = 1 + fault.amount / 10;
    if (fault.kind == FaultKind::kSlackLimited) conditions.limited_percent = percent;
    if (fault.kind == FaultKind::kSlackFailing) conditions.failed_percent = percent;
    if (fault.kind == FaultKind::kSlackSilent) conditions.lost_percent = percent;
    if (fault.kind == FaultKind::kSlackRefusing) conditions.error_percent = percent;
    if (fault.kind == FaultKind::kSlackDown) conditions.down = true;
    timer_.later(fault.lasts, [this, node] { cluster_.api().conditions(node) = {}; });
  }
}

void NetworkFaults::heal() {
  cluster_.network().unblock_all();
  cluster_.network().reset_conditions();
  cluster_.api().reset_conditions();
}

}  // namespace simulation
