// Combines the reports of all peers for the API.
#pragma once

#include <chrono>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/findings/report.h"

namespace node {

// What this peer knows about one member.
struct PeerHealth {
  std::string name;
  std::string key{};       // Its public key in hexadecimal. Empty while this peer is read-only.
  std::string software{};  // Empty if unknown.
  bool is_reachable = false;
  std::optional<std::chrono::microseconds> round_trip{};
  std::set<std::string> duties{};  // May be incomplete without a report.
  std::optional<PeerReport> report{};
};

struct ClusterHealth {
  crdt::WallTime now;
  std::vector<PeerHealth> peers{};  // This peer is the first.
};

// These return the schemas Finding and PeerHealth of docs/openapi.yaml.
[[nodiscard]] nlohmann::json finding_json(const Finding& finding);
[[nodiscard]] nlohmann::json peer_health_json(const ClusterHealth& cluster, const PeerHealth& peer);

// Lists each finding once, with the peers that have it. Adds notes about peers without a report,
// and about work that only one peer does.
[[nodiscard]] nlohmann::json peer_findings_json(const ClusterHealth& cluster);

}  // namespace node
