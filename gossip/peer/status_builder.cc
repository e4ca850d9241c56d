#include "gossip/peer/status_builder.h"

#include <algorithm>
#include <chrono>

#include "gossip/protocol/seed_dial.h"
#include "gossip/roster/introduction.h"

namespace gossip {

std::vector<PeerStatus> StatusBuilder::build(crdt::Instant now) const {
  std::vector<PeerStatus> all;
  for (const auto& [key, peer] : peers_.all()) all.push_back(status_of(now, peer));
  std::stable_sort(all.begin(), all.end(),
                   [](const PeerStatus& a, const PeerStatus& b) { return a.name < b.name; });
  return all;
}

PeerStatus StatusBuilder::status_of(crdt::Instant now, const RemotePeer& peer) const {
  const PublicKey& key = peer.key();
  PeerStatus status{peer.config.name, peer.config.address,
                    dialer_.dialling(key) ? "dialling" : "down"};
  status.public_key = key;
  status.their_head = peer.last_head;
  status.their_cursor = peer.last_cursor.value_or(0);
  status.our_cursor = cursor_for(peer);
  status.dial_error = dialer_.error(key);
  status.violations = refusals_.violations(key);
  status.skipped = peer.skipped_messages;
  status.keep_days = profiles_.keep_days(key);
  status.duplicate_identity = profiles_.duplicated(now, key);
  status.is_too_old = profiles_.is_too_old(key);
  status.features = detector_.members().features().of(member_of(key));
  if (const RemoteMember* member = detector_.members().find(member_of(key))) {
    status.member = name_of(member->state);
    status.member_for = std::chrono::duration_cast<std::chrono::seconds>(now - member->since);
    status.incarnation = member->incarnation;
  }
  if (peer.link != nullptr) add_link(*peer.link, status);
  if (const RosterStatus* entry = roster_.find(key)) status.suffix = entry->member.suffix;
  const bool resumed = peer.link != nullptr && peer.link->sender.resumed();
  status.lag_unknown = !resumed && (!peer.last_cursor || !peer.neighbor);
  status.lag = repository_.head() - std::min(repository_.head(), status.their_cursor);
  if (!peer.neighbor && peer.link == nullptr && detector_.alive(key)) {
    status.state = "relayed";
    status.lag = 0;
  }
  return status;
}

void StatusBuilder::add_link(const Link& link, PeerStatus& status) const {
  status.state = "linked";
  if (seed_of_dial(link.address)) status.address = link.dialed_address();
  status.their_head = link.their_head;
  if (link.sender.resumed()) status.their_cursor = link.sender.confirmed();
  status.catching_up = link.catching_up;
  status.software = software_in(link.channel.remote_payload());
  status.suffix = link.hello->suffix;
  // Secrets are compared only while linked, because the peer may restart with different ones.
  const SecretFingerprints own = profiles_.own_secrets();
  const SecretFingerprints theirs = profiles_.secrets(link.key());
  status.other_signing_secret = differ(theirs.signing, own.signing);
  status.other_cluster_secret = differ(theirs.cluster, own.cluster);
}

// Until the first scan ends, the stored cursor may belong to an epoch with other row numbers. It is
// capped, so that an operator does not think that all data of a rolled-back peer is here.
std::uint64_t StatusBuilder::cursor_for(const RemotePeer& peer) const {
  const std::uint64_t stored = stored_cursors_.peer(view_of(peer.key().bytes)).seq;
  if (peer.link == nullptr) return stored;
  if (peer.link->receiver.live()) return peer.link->receiver.position();
  return peer.link->their_head == 0 ? 0 : std::min(stored, peer.link->their_head - 1);
}

}  // namespace gossip
