#include "gossip/cluster/peer_table.h"

#include <algorithm>
#include <cstddef>

namespace gossip {

void PeerTable::add(const PeerConfig& config) {
  const auto [entry, added] = peers_.try_emplace(config.public_key, RemotePeer{config});
  if (!added) return;
  neighbors_.push_back(&entry->second);
  ++revision_;
}

void PeerTable::remove(const PublicKey& key) {
  std::erase(neighbors_, &peers_.at(key));
  peers_.erase(key);
  ++revision_;
}

void PeerTable::set_dead(const PublicKey& key, bool dead) {
  peers_.at(key).dead = dead;
  ++revision_;
}

void PeerTable::count_skipped(const PublicKey& key, std::uint64_t messages) {
  peers_.at(key).skipped_messages += messages;
}

const RemotePeer* PeerTable::detach(const Link& link) {
  const RemotePeer* found = find(link);
  if (found == nullptr || found->link != &link) return nullptr;
  RemotePeer& peer = peers_.at(link.key());
  peer.link = nullptr;
  peer.last_head = link.their_head;
  if (link.sender.resumed()) peer.last_cursor = link.sender.confirmed();
  return &peer;
}

void PeerTable::set_neighbors(const std::set<PublicKey>& keys) {
  neighbors_.clear();
  for (auto& [key, peer] : peers_) {
    peer.neighbor = keys.contains(key);
    if (peer.neighbor) neighbors_.push_back(&peer);
  }
}

const RemotePeer* PeerTable::find(const PublicKey& key) const {
  const auto found = peers_.find(key);
  return found == peers_.end() ? nullptr : &found->second;
}

const RemotePeer* PeerTable::find(MemberId id) const {
  PublicKey least;  // A member id is a prefix of the key.
  for (std::size_t i = 0; i < sizeof(id.value); ++i) {
    least.bytes[i] = static_cast<std::uint8_t>(id.value >> (56 - 8 * i));
  }
  const auto found = peers_.lower_bound(least);
  return found == peers_.end() || member_of(found->first) != id ? nullptr : &found->second;
}

const RemotePeer* PeerTable::find(const Link& link) const {
  const auto& key = link.channel.remote_static();
  return key ? find(*key) : nullptr;
}

bool PeerTable::synchronized() const {
  return std::ranges::all_of(neighbors_, [](const RemotePeer* peer) {
    return peer->link != nullptr && peer->link->receiver.live();
  });
}

}  // namespace gossip
