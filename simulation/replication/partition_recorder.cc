#include "simulation/replication/partition_recorder.h"

#include <algorithm>
#include <optional>

namespace simulation {

void PartitionRecorder::poll(Time now, const std::vector<NodeIndex>& written) {
  watch_links(now);
  if (converging_.empty()) return;
  const bool are_equal =
      (!written.empty() || cut_since_ == now) && have_equal_digests(cluster_.machines(), members_);
  for (auto& [index, lacking] : converging_) {
    for (const NodeIndex node : written) {
      if (lacking.contains(node)) lacking[node].subtract(cluster_.machine(node));
    }
    std::erase_if(lacking, [&](const auto& peer) {
      return peer.second.empty() || !cluster_.placement().is_member(peer.first);
    });
    DiagramPartition& partition = diagram_.partitions[index];
    if (lacking.empty() || are_equal) {
      partition.converged = now;
      partition.lost_data = !lacking.empty();
    } else if (now > partition.ended) {  // Other faults may end at the same instant.
      note_obstacles(partition);
    }
  }
  std::erase_if(converging_, [&](const auto& entry) {
    return diagram_.partitions[entry.first].converged.has_value();
  });
}

void PartitionRecorder::finish(Time now) {
  if (cut_.empty()) return;
  Time began = now;
  for (const auto& [link, since] : cut_) began = std::min(began, since);
  record(began, now, DiagramPartition::Ending::kRunEnded);
}

void PartitionRecorder::watch_links(Time now) {
  using enum DiagramPartition::Ending;
  const Placement& placement = cluster_.placement();
  const Network& network = cluster_.network();
  const auto has_ended = [&](const auto& entry) {
    const auto [from, to] = entry.first;
    return !network.blocked(from, to) || !placement.is_member(from) || !placement.is_member(to);
  };
  std::optional<Time> began;
  bool has_healed = false;
  for (const auto& entry : cut_) {
    if (!has_ended(entry)) continue;
    began = std::min(began.value_or(now), entry.second);
    has_healed = has_healed || !network.blocked(entry.first.first, entry.first.second);
  }
  if (began) {
    record(*began, now, has_healed ? kHealed : kPeerRemoved);
    std::erase_if(cut_, has_ended);
    cut_since_ = now;
  }
  members_.clear();
  for (NodeIndex node = 0; node < cluster_.size(); ++node) {
    if (placement.is_member(node)) members_.push_back(node);
  }
  for (const NodeIndex from : members_) {
    for (const NodeIndex to : members_) {
      if (from == to || !network.blocked(from, to)) continue;
      if (cut_.try_emplace({from, to}, now).second) cut_since_ = now;
    }
  }
}

void PartitionRecorder::record(Time began, Time now, DiagramPartition::Ending ending) {
  if (diagram_.partitions.size() == Diagram::kPartitionsMax) {
    ++diagram_.partitions_left_out;
    return;
  }
  PeerComparison comparison = compare_peers(cluster_.machines(), members_);
  DiagramPartition& partition = diagram_.partitions.emplace_back();
  partition.began = began;
  partition.ended = now;
  partition.ending = ending;
  partition.peers.assign(members_.begin(), members_.end());
  for (const auto& [link, since] : cut_) partition.cut.insert(link);
  partition.cut_since = cut_since_;
  partition.differences = std::move(comparison.differences);
  if (ending == DiagramPartition::Ending::kRunEnded) return;
  Lacking& lacking = converging_[diagram_.partitions.size() - 1];
  for (const NodeIndex peer : members_) {
    lacking[peer] = comparison.unshared;
    lacking[peer].subtract(cluster_.machine(peer));
  }
}

void PartitionRecorder::note_obstacles(DiagramPartition& partition) {
  using Obstacle = DiagramPartition::Obstacle;
  if (!cut_.empty()) partition.obstacles.insert({Obstacle::kCut, 0});
  for (const NodeIndex peer : members_) {
    Machine& machine = cluster_.machine(peer);
    if (!machine.running()) partition.obstacles.insert({Obstacle::kDown, peer});
    if (machine.process().paused()) partition.obstacles.insert({Obstacle::kFrozen, peer});
    if (machine.disk().full()) partition.obstacles.insert({Obstacle::kDiskFull, peer});
  }
}

}  // namespace simulation
