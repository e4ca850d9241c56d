#include "gossip/peer/roster_follower.h"

#include <string>
#include <utility>
#include <vector>

#include "crdt/base/check.h"
#include "crdt/base/injected_bugs.h"

namespace gossip {

using crdt::Instant;

void RosterFollower::add_configured() {
  CHECK(self_.config.peers.size() <= Config::kPeersMax);
  for (const PeerConfig& peer : self_.config.peers) {
    CHECK(peer.public_key != self_.key);
    add(Instant{}, peer);
  }
}

void RosterFollower::apply_additions(Instant now) {
  if (std::exchange(additions_revision_, roster_.revision()) == roster_.revision()) return;
  if (roster_.removed(self_.key)) return;
  for (const auto& [key, status] : roster_.members()) {
    if (key == self_.key || status.member.state == RosterState::kRemoved) continue;
    const PeerConfig config{status.member.name, status.member.address, key};
    const RemotePeer* peer = peers_.find(key);
    if (peer == nullptr) {
      if (peers_.all().size() < Config::kPeersMax) add(now, config);
      continue;
    }
    const bool moved = peer->config.address != config.address;
    peers_.reconfigure(config);
    if (moved) dialer_.on_address_changed(now, *peer);
  }
}

void RosterFollower::apply_removals(Instant now) {
  if (std::exchange(removals_revision_, roster_.revision()) == roster_.revision()) return;
  const bool self_removed = roster_.removed(self_.key);
  close_removed_links(now, self_removed);
  std::vector<PublicKey> removed;
  for (const auto& [key, peer] : peers_.all()) {
    if (self_removed || roster_.removed(key) || roster_.unapproved().contains(key))
      removed.push_back(key);
  }
  for (const PublicKey& key : removed) {
    peers_.remove(key);
    dialer_.remove(key);
    detector_.remove(key);
    seeds_.remove(key);
  }
  if (!removed.empty() && !self_removed) repairer_.on_peers_removed();
}

void RosterFollower::add(Instant now, const PeerConfig& peer) {
  peers_.add(peer);
  dialer_.add(now, peer.public_key);
  detector_.add(now, peer.public_key);
}

void RosterFollower::close_removed_links(Instant now, bool self_removed) {
  std::vector<LinkId> closing;
  std::vector<LinkId> unapproved;
  for (const auto& [id, link] : links_) {
    const auto& key = link.channel.remote_static();
    const bool kept = crdt::injected(crdt::Bug::kRemovedLinkKept);
    if (key && roster_.removed(*key) && !kept) closing.push_back(id);
    if (key && roster_.unapproved().contains(*key)) unapproved.push_back(id);
  }
  for (const LinkId id : unapproved) {
    supervisor_.drop(now, links_.at(id), "the operator key that admitted it was replaced");
  }
  if (self_removed && !peers_.all().empty()) {
    output_.warn("an operator removed this peer from the cluster; closing all links");
    for (const auto& [id, link] : links_) closing.push_back(id);
  }
  const std::string reason =
      self_removed ? "this peer was removed" : "an operator removed it from the cluster";
  for (const LinkId id : closing) {
    if (links_.contains(id)) supervisor_.drop(now, links_.at(id), reason);
  }
}

}  // namespace gossip
