#include "simulation/report/partition_data.h"

#include <array>
#include <map>
#include <nlohmann/json.hpp>

#include "slack/domain/incident/render/phrases.h"

namespace simulation {
namespace {

using nlohmann::json;
using PeerGroup = std::vector<std::size_t>;

// "1, 2 and 3".
std::string peer_group_text(const PeerGroup& group, const PageStyle& style) {
  std::vector<std::string> names;
  names.reserve(group.size());
  for (const std::size_t peer : group) names.push_back(style.peers.at(peer));
  return slack::incident::listed(names);
}

// "1 2 | 3" if the peers form separate sides, and otherwise "1 cannot send to 2 and 3".
std::string sides_text(const DiagramPartition& partition, const PageStyle& style) {
  std::map<PeerGroup, PeerGroup> senders;  // By the peers that they reach.
  for (const std::size_t from : partition.peers) {
    PeerGroup reached = partition.peers;
    std::erase_if(reached, [&](std::size_t to) { return partition.cut.contains({from, to}); });
    senders[reached].push_back(from);
  }
  std::string text;
  if (std::ranges::all_of(senders, [](const auto& side) { return side.first == side.second; })) {
    for (const auto& [reached, side] : senders) {
      if (!text.empty()) text += " |";
      for (const std::size_t peer : side) text.append(" ").append(style.peers.at(peer));
    }
    return text.erase(0, 1);
  }
  for (const auto& [reached, group] : senders) {
    PeerGroup others;
    std::ranges::set_difference(partition.peers, reached, std::back_inserter(others));
    if (others.empty()) continue;
    text.append(text.empty() ? "" : "; ").append(peer_group_text(group, style));
    text.append(" cannot send to ").append(peer_group_text(others, style));
  }
  return text;
}

// "done on peers 1 and 2, open on 3".
std::string peer_states_text(const PeerDifference& difference, const PageStyle& style) {
  std::string text;
  for (const auto& [state, peers] : difference.states) {
    const bool is_first = text.empty();
    text.append(is_first ? "" : ", ").append(node::cli::mrkdwn_to_text(state, style.text));
    text += " on ";
    if (is_first) text.append(style.noun).append(peers.size() > 1 ? "s " : " ");
    text += peer_group_text(peers, style);
  }
  return text;
}

std::string obstacle_text(DiagramPartition::Obstacle obstacle, const std::string& peer) {
  using enum DiagramPartition::Obstacle;
  if (obstacle == kCut) return "links were still cut, or cut again";
  if (obstacle == kDiskFull) return "the disk of " + peer + " was full";
  return peer + (obstacle == kDown ? " was down" : " was frozen");
}

}  // namespace

json partitions_data(const Diagram& diagram, const PageStyle& style) {
  static constexpr std::array kEndings{"healed", "removal", "never"};
  json rows = json::array();
  for (const DiagramPartition& partition : diagram.partitions) {
    json named = json::array();
    for (const PeerDifference& difference : partition.differences.named) {
      named.push_back({{"place", diagram.channel_name(difference.place)},
                       {"subject", node::cli::mrkdwn_to_text(difference.subject, style.text)},
                       {"states", peer_states_text(difference, style)}});
    }
    json obstacles = json::array();
    for (const auto& [obstacle, peer] : partition.obstacles) {
      obstacles.push_back(obstacle_text(obstacle, style.name_of(peer)));
    }
    rows.push_back(
        {{"began", style.micros(partition.began)},
         {"ended", style.micros(partition.ended)},
         {"ending", kEndings.at(static_cast<std::size_t>(partition.ending))},
         {"sides", sides_text(partition, style)},
         {"sides_since", style.micros(partition.cut_since)},
         {"differences", named},
         {"left_out", partition.differences.named_left_out},
         {"other_values", partition.differences.other_values},
         {"records", partition.differences.records},
         {"converged", partition.converged ? json(style.micros(*partition.converged)) : json()},
         {"lost_data", partition.lost_data},
         {"obstacles", obstacles}});
  }
  return rows;
}

}  // namespace simulation
