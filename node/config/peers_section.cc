#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "node/config/membership_file.h"
#include "node/config/sections.h"
#include "node/net/host_port.h"

namespace node {
namespace {

// A larger cluster uses a DNS name with many addresses.
constexpr std::size_t kSeedsMax = 32;

void refuse_duplicate_peer(slack::ValueReader& entry, const gossip::PeerConfig& peer,
                           const ReplicaConfig& replica) {
  if (peer.name == replica.name) {
    entry.fail("name", "this is the peer itself; list only the others");
  }
  for (const gossip::PeerConfig& other : replica.gossip.peers) {
    if (other.name == peer.name) entry.fail("name", "two peers are named " + peer.name);
    if (other.public_key == peer.public_key) {
      entry.fail("public_key", other.name + " and " + peer.name +
                                   " have the same key; each peer needs its own (muster init)");
    }
  }
}

void load_peer_list(slack::ValueReader& section, ReplicaConfig& replica) {
  for (slack::ValueReader& entry : section.list("list")) {
    gossip::PeerConfig peer;
    peer.name = entry.name("name");
    peer.address = read_address(entry, "address");
    if (const auto parsed = gossip::public_key_from_hex(entry.text("public_key"))) {
      peer.public_key = *parsed;
    } else {
      entry.fail("public_key", parsed.error().message);
    }
    entry.refuse_unknown();
    refuse_duplicate_peer(entry, peer, replica);
    replica.gossip.peers.push_back(std::move(peer));
  }
  if (replica.gossip.peers.size() > gossip::Config::kPeersMax) {
    section.fail("list", "at most " + std::to_string(gossip::Config::kPeersMax) + " peers");
  }
}

std::vector<std::string> read_seeds(slack::ValueReader& section) {
  std::vector<std::string> seeds;
  for (std::string& seed : section.trimmed_list("seeds")) {
    const auto parsed = parse_host_port(seed);
    if (!parsed) {
      section.fail("seeds", parsed.error().message);
    } else if (parsed->port == 0 || is_wildcard(*parsed)) {
      section.fail("seeds", "cannot connect to " + seed + "; use the host and port of a peer");
    }
    if (std::ranges::find(seeds, seed) == seeds.end()) seeds.push_back(std::move(seed));
    if (seeds.size() > kSeedsMax) {
      section.fail("seeds", "at most " + std::to_string(kSeedsMax) +
                                " seeds are allowed; use a DNS name with several addresses");
      break;
    }
  }
  return seeds;
}

void read_roster_settings(ConfigFiles& files, Config& config) {
  gossip::Config& gossip = config.replica.gossip;
  files.watch("peers.membership_file", config.membership_file);
  auto membership = load_membership(config.membership_file, gossip.cluster);
  if (!membership) return files.fail("peers.membership_file", membership.error().message);
  gossip.operators = std::move(membership->operators);
  gossip.roster = std::move(membership->entries);
}

void read_cluster_secret(const SecretSource& source, ConfigFiles& files, gossip::Config& gossip) {
  const auto key = gossip::private_key_from_hex(files.read(source));
  if (!key) {
    return files.fail(source.key, source.file + " holds no secret (" + key.error().message + ")");
  }
  gossip.cluster_secret.emplace().bytes = key->bytes;
}

}  // namespace

void load_peers_section(slack::ValueReader section, ConfigFiles& files, Config& config) {
  gossip::Config& gossip = config.replica.gossip;
  config.peers_listen = read_address(section, "listen");
  gossip.listen = config.peers_listen;
  gossip.cluster = section.name("cluster");
  config.membership_file = files.path(section.text_or("membership_file", ""));
  const SecretSource secret{"peers.cluster_secret_file",
                            files.path(section.text_or("cluster_secret_file", ""))};
  if (section.has("address")) gossip.address = read_address(section, "address");
  gossip.seeds = read_seeds(section);
  load_peer_list(section, config.replica);

  if (!config.membership_file.empty()) {
    if (!secret.is_set()) section.fail("membership_file", "needs cluster_secret_file too");
    files.defer([&files, &config] { read_roster_settings(files, config); });
  }
  if (secret.is_set()) {
    files.defer([secret, &files, &gossip] { read_cluster_secret(secret, files, gossip); });
  } else if (config.replica.app.oauth()) {
    files.fail(secret.key,
               "is missing; OAuth tokens are encrypted with this secret. Create the file with "
               "`openssl rand -hex 32` and copy it to every peer");
  }
}

}  // namespace node
