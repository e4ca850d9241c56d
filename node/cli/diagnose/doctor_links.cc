#include "node/cli/diagnose/doctor_links.h"

#include <cerrno>
#include <chrono>
#include <cstring>
#include <future>
#include <string>
#include <thread>

#include "node/cli/diagnose/doctor_probe.h"
#include "node/core/display_text.h"
#include "node/findings/fields.h"
#include "node/findings/peers.h"

namespace node::cli {
namespace {

constexpr std::chrono::seconds kProbeTimeout{3};
constexpr std::chrono::milliseconds kLinkPollEvery{100};
constexpr std::size_t kProbesMax = 8;  // Keeps a run short when a large cluster is unreachable.
constexpr std::size_t kRemovedProbesMax = 32;  // Each has a thread.

// A timeout proves nothing, because a NAT may not route a machine back to itself.
void examine_own_address(const gossip::Config& own, DoctorReport& report) {
  if (own.address.empty()) return;
  const PeerProbe probe =
      probe_peer(own.address, own.cluster, gossip::public_key_of(own.identity), kProbeTimeout);
  const bool refused = probe.reached == PeerProbe::Reached::kNobody &&
                       probe.detail.contains(std::strerror(ECONNREFUSED));
  if (!refused && probe.reached != PeerProbe::Reached::kOtherKey) return;
  report.add_problem("wrong-address",
                     "This peer advertises the address " + own.address + ", but " +
                         (refused ? "nothing listens there" : "a different peer listens there"),
                     "Set peers.address to the address at which other machines reach peers.listen, "
                     "and restart this peer");
}

// A peer that has just started needs a moment to link.
bool links_soon(AdminClient& client, const std::string& name) {
  const auto deadline = std::chrono::steady_clock::now() + kProbeTimeout;
  while (std::chrono::steady_clock::now() < deadline) {
    const auto status = client.ask("GET", "/status");
    if (!status) return false;
    for (const nlohmann::json& peer : fields::child(*status, "peers")) {
      if (fields::text_at(peer, "name") == name && !fields::is_unlinked(peer)) return true;
    }
    std::this_thread::sleep_for(kLinkPollEvery);
  }
  return false;
}

std::string no_link_text(const nlohmann::json& peer) {
  return "There is no link to peer " + fields::text_at(peer, "name") + " at " +
         fields::text_at(peer, "address");
}

// `roster` is false in a static cluster, where peers.list holds the addresses and keys.
Finding explain_probe(const nlohmann::json& peer, const PeerProbe& probe,
                      const std::string& cluster, bool roster) {
  using Reached = PeerProbe::Reached;
  const std::string name = fields::text_at(peer, "name");
  const std::string no_link = no_link_text(peer);
  const std::string removal = "`muster peers remove " + name + " --force`";
  switch (probe.reached) {
    case Reached::kNobody:
      return {
          "unreachable-peer", no_link + ": " + probe.detail,
          "Check that " + name + " is running and that no firewall blocks it. If it has moved, " +
              (roster ? "add its new address to peers.seeds. If it is gone for good, run " + removal
                      : "correct its address in peers.list or add it to peers.seeds")};
    case Reached::kSilent:
      return {"unreachable-peer", no_link + ". The port is open, but " + probe.detail,
              "Run `muster doctor` on that machine. The peer may be hung or read-only, or another "
              "program may use the port"};
    case Reached::kOtherCluster:
      return {"other-cluster",
              no_link + ". The process there is not a peer of cluster \"" + cluster +
                  "\", or uses an incompatible protocol version",
              "Check the address, and compare peers.cluster and `muster --version` on both "
              "machines"};
    case Reached::kOtherKey:
      return {"other-key", no_link + ". The peer there has a different key: " + probe.detail,
              "If the peers have moved, add a current address to peers.seeds. If " + name +
                  " was set up again, " +
                  (roster ? "add it with `muster invite` and `muster join`, and run " + removal
                          : "put this key in its public_key in peers.list")};
    case Reached::kPeer:
      break;
  }
  return {"refused-link", no_link + ", although it responds with the right key",
          "Check that " + name +
              (roster ? " shows this peer in `muster peers list`"
                      : " lists this peer with the right public_key") +
              " and can connect to this peer's peers.listen. Run `muster doctor` there too"};
}

// Returns nothing if the link came up in the meantime.
std::optional<Finding> probe_link(const std::string& cluster, const nlohmann::json& peer,
                                  bool roster, AdminClient& client) {
  std::optional<gossip::PublicKey> key;
  if (const auto known = gossip::public_key_from_hex(fields::text_at(peer, "public_key"))) {
    key = *known;
  }
  const PeerProbe probe = probe_peer(fields::text_at(peer, "address"), cluster, key, kProbeTimeout);
  const bool responds = probe.reached == PeerProbe::Reached::kPeer;
  if (responds && links_soon(client, fields::text_at(peer, "name"))) return std::nullopt;
  return explain_probe(peer, probe, cluster, roster);
}

// Peers that have removed each other never dial each other, so neither of them can notice it.
void examine_removed_peers(const gossip::Config& own, AdminClient& client, DoctorReport& report) {
  const auto roster = client.ask("GET", "/peers");
  if (!roster) return;
  std::vector<std::pair<std::string, std::future<bool>>> probes;
  for (const nlohmann::json& peer : fields::child(*roster, "peers")) {
    const auto key = gossip::public_key_from_hex(fields::text_at(peer, "key"));
    if (!key || fields::text_at(peer, "state") != "removed" || probes.size() == kRemovedProbesMax)
      continue;
    probes.emplace_back(fields::text_at(peer, "name"),
                        std::async(std::launch::async, is_removed_by,
                                   fields::text_at(peer, "address"), *key, own, kProbeTimeout));
  }
  fields::Names rivals;
  for (auto& [name, has_removed_this_peer] : probes) {
    if (has_removed_this_peer.get()) rivals.push_back(name);
  }
  if (rivals.empty()) return;
  report.add_problem(
      "split-cluster",
      fields::peers_subject(rivals, "was removed here, but still runs and has",
                            "were removed here, but still run and have") +
          " removed this peer. The two sides exchange no data, and both can page",
      "Choose one side, and stop the other's peers. Run `muster export` on one of those, and "
      "`muster import --channels-only` on the side that stays. Then add their machines again with "
      "`muster invite`");
}

}  // namespace

void examine_links(const std::optional<Config>& config, const nlohmann::json& status,
                   AdminClient& client, DoctorReport& report) {
  // Neither a removed nor a read-only peer keeps links.
  if (fields::text_at(status, "member_state") == "removed") return;
  if (fields::true_at(status, "read_only")) return;
  const nlohmann::json& peers = fields::child(status, "peers");
  report.checked.push_back("links with " + plural(peers.size(), "peer"));
  if (config) examine_own_address(config->replica.gossip, report);
  if (config && fields::has_roster(status))
    examine_removed_peers(config->replica.gossip, client, report);
  Findings missing;
  for (const nlohmann::json& peer : peers) {
    // check_status() explains a peer that is too old.
    if (!fields::is_unlinked(peer) || fields::true_at(peer, "too_old")) continue;
    if (!config || missing.size() >= kProbesMax) {
      missing.push_back({"unreachable-peer", no_link_text(peer),
                         config ? "Run `muster doctor` on that machine"
                                : "Run `muster doctor --config FILE` on this peer's machine to "
                                  "test the connection"});
    } else if (const auto finding = probe_link(config->replica.gossip.cluster, peer,
                                               fields::has_roster(status), client)) {
      missing.push_back(*finding);
    }
  }
  if (missing.size() == peers.size()) report.add(check_reach(missing.size(), peers.size()));
  report.add(missing);
}

}  // namespace node::cli
