#include "gossip/peer/write_tracker.h"

#include <algorithm>
#include <map>
#include <utility>

#include "crdt/base/injected_bugs.h"

namespace gossip {

bool WriteTracker::awaited(std::uint64_t seq) const {
  return std::ranges::any_of(links_,
                             [&](const auto& entry) { return entry.second.sender.awaits(seq); });
}

void WriteTracker::inquire(crdt::Instant now, std::uint64_t seq) {
  if (topology_.sparse()) query_.start_if_needed(now, seq);
}

std::vector<Holder> WriteTracker::holders(std::uint64_t seq) const {
  std::vector<Holder> all;
  for (const auto& [key, peer] : peers_.all()) {
    if (!counts(peer)) continue;
    const bool acknowledged = peer.link != nullptr && (peer.link->sender.has_confirmed(seq) ||
                                                       crdt::injected(crdt::Bug::kHeldOnFaith));
    const bool confirmed = topology_.sparse() && query_.confirmed(key).seq >= seq;
    all.push_back({peer.config.name, acknowledged || confirmed});
  }
  return all;
}

bool WriteTracker::complete() const {
  return std::ranges::all_of(peers_.all(), [&](const auto& entry) {
    const RemotePeer& peer = entry.second;
    return peer.link != nullptr || !counts(peer) || (!peer.neighbor && detector_.alive(peer.key()));
  });
}

bool WriteTracker::pushes_to_all() const {
  return std::ranges::all_of(peers_.neighbors(), [](const RemotePeer* peer) {
    return peer->link != nullptr && peer->link->sender.live();
  });
}

std::vector<std::string> WriteTracker::unconfirmed_peers(crdt::Instant now,
                                                         ReplicationCheck& check) {
  return topology_.sparse() ? unconfirmed_by_query(now, check) : unconfirmed_in_mesh(check);
}

bool WriteTracker::counts(const RemotePeer& peer) const {
  return peer.link != nullptr || !roster_.joining(peer.key());
}

// First this node receives every peer's log up to its recorded head. Then every peer must store the
// local log up to the head that it had at that moment.
std::vector<std::string> WriteTracker::unconfirmed_in_mesh(ReplicationCheck& check) const {
  std::vector<std::string> unavailable;
  std::vector<std::string> behind;
  bool all_recorded = true;
  std::map<PublicKey, std::uint64_t> heads;
  for (const auto& [key, peer] : peers_.all()) {
    if (!counts(peer)) continue;
    const Link* link = peer.link;
    if (link == nullptr || link->catching_up || !link->sender.live() || !link->receiver.live()) {
      unavailable.push_back(peer.config.name);
      continue;
    }
    heads[key] = link->their_head;
    const auto head = check.heads.find(key);
    all_recorded = all_recorded && head != check.heads.end();
    const bool received = head != check.heads.end() && link->receiver.position() >= head->second;
    if (!received || (check.local_head && !link->sender.has_confirmed(*check.local_head))) {
      behind.push_back(peer.config.name);
    }
  }
  if (!unavailable.empty() || !all_recorded) {
    check = unavailable.empty() ? ReplicationCheck{std::move(heads), {}} : ReplicationCheck{};
    return unavailable.empty() ? behind : unavailable;
  }
  if (check.local_head || !behind.empty()) return behind;
  check.local_head = repository_.head();
  return unconfirmed_in_mesh(check);
}

// The same two phases: a reply to the first query proves that the peer's data has arrived.
std::vector<std::string> WriteTracker::unconfirmed_by_query(crdt::Instant now,
                                                            ReplicationCheck& check) {
  std::vector<std::string> unavailable;
  std::vector<std::string> behind;
  for (const auto& [key, peer] : peers_.all()) {
    if (!counts(peer)) continue;
    if (!detector_.alive(key)) unavailable.push_back(peer.config.name);
    const HolderQuery::Confirmed& confirmed = query_.confirmed(key);
    const bool received = check.first_query && confirmed.query >= *check.first_query;
    if (!received || (check.local_head && confirmed.seq < *check.local_head))
      behind.push_back(peer.config.name);
  }
  if (!unavailable.empty()) {
    check = {};
    return unavailable;
  }
  if (behind.empty() && check.local_head) return {};
  if (behind.empty()) check.local_head = repository_.head();
  const std::uint32_t number = query_.start(now);
  if (!check.first_query) check.first_query = number;
  return behind.empty() ? unconfirmed_by_query(now, check) : behind;
}

}  // namespace gossip
