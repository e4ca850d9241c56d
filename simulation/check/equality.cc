#include "simulation/check/equality.h"

#include <optional>

#include "simulation/cluster/store_view.h"

namespace simulation {

bool equal(Machines& machines, const std::vector<NodeIndex>& nodes) {
  std::optional<crdt::StoreDigest> first;
  for (const NodeIndex node : nodes) {
    const auto digest = digest_of(machines[node].store());
    if (!digest || (first && *first != *digest)) return false;
    first = digest;
  }
  return true;
}

std::string unlinked(const Cluster& cluster, const std::vector<NodeIndex>& nodes) {
  std::string text;
  if (cluster.options().sparse()) return text;  // Each node links with only a few others.
  for (const NodeIndex a : nodes) {
    for (const NodeIndex b : nodes) {
      if (a >= b || cluster.network().linked(a, b)) continue;
      text.append(text.empty() ? "not linked:" : ",").append(" ");
      text.append(1, letter_of(a)).append(" and ").append(1, letter_of(b));
    }
  }
  return text.empty() ? text : text + ";";
}

std::string differences(Cluster& cluster, const std::vector<NodeIndex>& nodes) {
  std::string text = unlinked(cluster, nodes);
  if (text.empty()) text = "all linked;";
  for (const NodeIndex node : nodes) {
    const auto digest = digest_of(cluster.machine(node).store());
    text += std::string(" ") + letter_of(node) + " holds ";
    text += !digest ? "a damaged log"
                    : std::to_string(digest->documents) + " documents and " +
                          std::to_string(digest->records) + " records, hash " +
                          std::to_string(digest->hash % 10'000);
    text += ";";
  }
  const StoreView first = view_of(cluster.machine(nodes.front()).store());
  for (const NodeIndex node : nodes) {
    const std::string differs = first_difference(first, view_of(cluster.machine(node).store()));
    if (differs.empty()) continue;
    text.append(" ").append(1, letter_of(nodes.front())).append(" and ");
    text.append(1, letter_of(node)).append(" differ in ").append(differs);
    return text;
  }
  return text;
}

}  // namespace simulation
