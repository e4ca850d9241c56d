// Connects SeedSchedule and AddressBook to Peer's links, to find members whose addresses changed.
#include <algorithm>
#include <utility>

#include "gossip/peer/peer.h"
#include "gossip/protocol/seed_dial.h"

namespace gossip {

void Peer::tend_seeds(crdt::Instant now) {
  if (config_.seeds.empty() && !address_book_.sharing()) return;
  std::set<PublicKey> unreachable;
  for (const auto* entry : near_) {
    if (!entry->second.link) unreachable.insert(entry->first);
  }
  if (seed_schedule_.round_due(now, unreachable, rng_)) {
    std::set<std::string> addresses(config_.seeds.begin(), config_.seeds.end());
    for (const PublicKey& key : unreachable) {
      for (std::string& address : address_book_.candidates(key)) {
        if (address != targets_.at(key).config.address) addresses.insert(std::move(address));
      }
    }
    for (const std::string& address : addresses) output_.dials.push_back(seed_dial(address));
    address_book_.start_sharing();
  }
  const std::optional<Addresses> announcement = address_book_.take_announcement();
  if (!announcement) return;
  for (const auto& [id, link] : links_) {
    if (link->hello) send(*link, *announcement);
  }
}

// If this returns false, the handshake ends before this peer reveals its key. The other side then
// sees only a closed connection, which it neither logs nor reports.
bool Peer::wanted_at_seed(const std::string& dial, const PublicKey& key) {
  const Target* target = target_of(key);
  if (target == nullptr) {
    if (key != public_key_) note_seed(dial, "key " + to_hex(key) + " is not a cluster member");
    return false;
  }
  const bool connected = std::ranges::any_of(
      links_, [&](const auto& entry) { return entry.second->channel.remote_static() == key; });
  return !connected && (target->near || !believed_alive(key));
}

// Logs at most one line per configured seed in Repeats::kQuiet, whatever the reason.
void Peer::note_seed(const std::string& dial, const std::string& problem) {
  const std::optional<std::string> seed = seed_of_dial(dial);
  if (!seed || std::ranges::find(config_.seeds, *seed) == config_.seeds.end()) return;
  if (seed_problems_.due(now_, *seed) > 0) note(Severity::kInfo, "seed " + *seed + ": " + problem);
}

void Peer::record_link(const Link& link, const Target& target) {
  const std::string address = dialed_address(link);
  address_book_.linked(target.config.public_key, address);
  const bool moved = seed_of_dial(link.address) && address != target.config.address;
  note(Severity::kInfo, "linked with " + link.name + (moved ? " at " + address : ""));
}

Peer::Verdict Peer::on(crdt::Instant, Link& link, const Addresses& addresses) {
  address_book_.start_sharing();
  for (const MemberAddress& entry : addresses.entries) {
    const Target* target = target_of(entry.key);
    if (target == nullptr) continue;
    address_book_.learn(*link.channel.remote_static(), link.from, entry);
    if (target->near && !target->link) seed_schedule_.restart();
  }
  return std::nullopt;
}

}  // namespace gossip
