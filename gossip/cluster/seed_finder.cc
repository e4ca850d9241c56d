#include "gossip/cluster/seed_finder.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "gossip/protocol/seed_dial.h"

namespace gossip {

SeedFinder::SeedFinder(const LocalNode& self, LinkTable& links, const PeerTable& peers,
                       crdt::Rng& rng, Output& output)
    : self_(self),
      links_(links),
      peers_(peers),
      rng_(rng),
      output_(output),
      addresses_(
          {self.key, self.config.address.empty() ? self.config.listen : self.config.address}) {}

void SeedFinder::on_established(const Link& link, const RemotePeer& peer) {
  const std::string address = link.dialed_address();
  addresses_.linked(peer.key(), address);
  const bool moved = seed_of_dial(link.address) && address != peer.config.address;
  output_.info("linked with " + link.name + (moved ? " at " + address : ""));
}

void SeedFinder::on_addresses(const Link& link, const Addresses& addresses) {
  addresses_.start_sharing();
  for (const MemberAddress& entry : addresses.entries) {
    const RemotePeer* peer = peers_.find(entry.key);
    if (peer == nullptr) continue;
    addresses_.learn(link.key(), link.from, entry);
    if (peer->neighbor && peer->link == nullptr) schedule_.restart();
  }
}

bool SeedFinder::wants(crdt::Instant now, const std::string& dial, const PublicKey& key,
                       bool alive) {
  const RemotePeer* peer = peers_.find(key);
  if (peer == nullptr) {
    if (key != self_.key) log_failure(now, dial, "key " + to_hex(key) + " is not a cluster member");
    return false;
  }
  const bool connected = std::ranges::any_of(
      links_, [&](const auto& entry) { return entry.second.channel.remote_static() == key; });
  return !connected && (peer->neighbor || !alive);
}

void SeedFinder::log_failure(crdt::Instant now, const std::string& dial,
                             const std::string& problem) {
  const std::vector<std::string>& seeds = self_.config.seeds;
  const std::optional<std::string> seed = seed_of_dial(dial);
  if (!seed || std::ranges::find(seeds, *seed) == seeds.end()) return;
  if (failures_.due(now, *seed) > 0) output_.info("seed " + *seed + ": " + problem);
}

void SeedFinder::end_batch(crdt::Instant now) {
  const std::vector<std::string>& seeds = self_.config.seeds;
  if (seeds.empty() && !addresses_.sharing()) return;
  std::set<PublicKey> unreachable;
  for (const RemotePeer* peer : peers_.neighbors()) {
    if (peer->link == nullptr) unreachable.insert(peer->key());
  }
  if (schedule_.round_due(now, unreachable, rng_)) {
    std::set<std::string> targets(seeds.begin(), seeds.end());
    for (const PublicKey& key : unreachable) {
      for (std::string& address : addresses_.candidates(key)) {
        if (address != peers_.find(key)->config.address) targets.insert(std::move(address));
      }
    }
    for (const std::string& address : targets) output_.dials.push_back(seed_dial(address));
    addresses_.start_sharing();
  }
  const std::optional<Addresses> announcement = addresses_.take_announcement();
  if (!announcement) return;
  for (auto& [id, link] : links_) {
    if (link.hello) link.send(*announcement);
  }
}

}  // namespace gossip
