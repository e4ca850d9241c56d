#include "node/findings/cluster.h"

#include <algorithm>
#include <map>

#include "node/core/display_text.h"
#include "node/findings/duties.h"
#include "node/findings/fields.h"

namespace node {
namespace {

std::int64_t reported_age(const ClusterHealth& cluster, crdt::WallTime time) {
  return std::chrono::floor<std::chrono::seconds>(std::max(cluster.now, time) - time).count();
}

// A peer that is out of reach is no substitute.
fields::Names sole_duties(const ClusterHealth& cluster, const PeerHealth& peer) {
  fields::Names sole;
  for (const std::string& duty : peer.duties) {
    const auto substitutes = [&](const PeerHealth& other) {
      return &other != &peer && other.is_reachable && other.duties.contains(duty);
    };
    if (std::ranges::none_of(cluster.peers, substitutes)) sole.push_back(duty);
  }
  return sole;
}

Finding unknown_health(const PeerHealth& peer) {
  const std::string why = peer.is_reachable ? "it has sent no report yet"
                                            : "it is out of reach, and has left no report";
  return {"unknown-health", "The peer's health is unknown: " + why,
          "Run `muster doctor` on its machine", false};
}

Findings notes_on_peer(const ClusterHealth& cluster, const PeerHealth& peer) {
  if (!peer.report) return {unknown_health(peer)};
  Findings notes;
  if (peer.report->omitted > 0) {
    notes.push_back({"unknown-health",
                     "The peer's report had no room for " + plural(peer.report->omitted, "finding"),
                     "Run `muster doctor` on its machine", false});
  }
  const auto peers_that_may_do = [&](const std::string& duty) {
    return std::ranges::count_if(cluster.peers, [&](const PeerHealth& any) {
      return !any.report || any.duties.contains(duty);
    });
  };
  if (peers_that_may_do(kBackupDuty) == 0) {
    notes.push_back({"no-backup",
                     "No peer makes scheduled backups, so the data exists only on the peers' disks",
                     "Set a bucket and backup_seconds with `muster settings set s3`, or run "
                     "`muster backup` regularly",
                     false});
  }
  fields::Names sole;
  for (const std::string& duty : peer.duties) {
    if (peers_that_may_do(duty) == 1) sole.push_back(duty);
  }
  if (!sole.empty() && cluster.peers.size() > 1) {
    notes.push_back(
        {"single-peer-duty",
         "Only " + peer.name + " " + fields::comma_list(sole) +
             ". That stops while this peer is down",
         "Run `muster settings move` on that peer, or give the other peers these settings too",
         false});
  }
  return notes;
}

}  // namespace

nlohmann::json finding_json(const Finding& finding) {
  return {{"id", finding_id(finding)},
          {"name", finding.code},
          {"what", finding.message},
          {"todo", finding.remedy},
          {"wrong", finding.is_problem}};
}

nlohmann::json peer_health_json(const ClusterHealth& cluster, const PeerHealth& peer) {
  nlohmann::json out{
      {"name", peer.name}, {"report", "unknown"}, {"sole_duties", sole_duties(cluster, peer)}};
  if (!peer.software.empty()) out["software"] = peer.software;
  if (peer.round_trip) out["round_trip_us"] = peer.round_trip->count();
  if (!peer.report) return out;
  out["report"] = peer.is_reachable ? "current" : "old";
  out["report_age_seconds"] = reported_age(cluster, peer.report->made_at);
  out["retention_days"] = peer.report->retention_days;
  if (peer.report->disk_free_bytes) out["disk_free_bytes"] = *peer.report->disk_free_bytes;
  return out;
}

nlohmann::json peer_findings_json(const ClusterHealth& cluster) {
  nlohmann::json all = nlohmann::json::array();
  std::map<std::string, std::size_t> positions;  // By id.
  for (const PeerHealth& peer : cluster.peers) {
    const auto add = [&](const Finding& finding, std::optional<crdt::WallTime> since) {
      const auto [position, is_new] = positions.emplace(finding_id(finding), all.size());
      if (is_new) all.push_back(finding_json(finding));
      nlohmann::json& holders = all[position->second]["peers"];
      if (!is_new && holders.back()["name"] == peer.name) return;
      holders.push_back({{"name", peer.name}, {"old", peer.report && !peer.is_reachable}});
      if (since) holders.back()["age_seconds"] = reported_age(cluster, *since);
    };
    if (peer.report) {
      for (const auto& [finding, since] : peer.report->findings) add(finding, since);
    }
    for (const Finding& note : notes_on_peer(cluster, peer)) add(note, std::nullopt);
  }
  return all;
}

}  // namespace node
