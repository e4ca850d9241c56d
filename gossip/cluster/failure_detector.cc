#include "gossip/cluster/failure_detector.h"

#include <utility>

namespace gossip {

using crdt::Instant;

FailureDetector::FailureDetector(const LocalNode& self, const crdt::Rng::Seed& seed,
                                 PeerTable& peers, Refusals& refusals, Output& output)
    : peers_(peers),
      refusals_(refusals),
      output_(output),
      swim_(member_of(self.key), self.config.starts * Membership::kStartStep, seed,
            self.config.probe_every) {
  swim_.set_features(member_of(self.key), self.config.features);
}

void FailureDetector::remove(const PublicKey& key) {
  swim_.remove(member_of(key));
  clocks_.remove(member_of(key));
}

void FailureDetector::on_established(Instant now, const Link& link) {
  swim_.set_features(member_of(link.key()), link.hello->features);
  swim_.link_up(now, member_of(link.key()));
}

void FailureDetector::on_closed(Instant now, const RemotePeer& peer) {
  swim_.link_down(now, member_of(peer.key()), peer.neighbor);
}

void FailureDetector::on_unreachable(Instant now, const PublicKey& key) {
  swim_.unreachable(now, member_of(key));
}

bool FailureDetector::on_swim(Instant now, const Link& link, const Swim& message) {
  const MemberId from = member_of(link.key());
  const RemoteMember* known = members().find(from);
  const bool is_routine = (message.kind == SwimKind::kProbe || message.kind == SwimKind::kAck) &&
                          message.updates.empty() && known != nullptr && known->heard_on_link &&
                          known->state == Liveness::kAlive && known->ready == message.ready &&
                          known->incarnation == message.incarnation;
  clocks_.add(now, from, message.clock_ms);
  swim_.on_message(now, from, message);
  return !is_routine;
}

std::optional<Instant> FailureDetector::wake_at() const {
  if (peers_.all().empty()) return std::nullopt;
  return swim_.wake_at();
}

std::vector<MemberId> FailureDetector::flush(crdt::WallTime wall) {
  MembershipOutput pending = swim_.take_output();
  for (SwimSend& send : pending.sends) {
    send.message.clock_ms = PeerClocks::encode(wall);
    if (Link* link = link_to(send.to)) link->send(send.message);
  }
  for (const MemberId id : pending.to_ping) {
    if (Link* link = link_to(id)) link->ping();
  }
  for (const MemberId id : pending.violators) {
    const RemotePeer* peer = peers_.find(id);
    if (peer == nullptr) continue;
    refusals_.record_violation(peer->config, "it sent an impossible incarnation number");
    // The link stays open, so only the first violation is logged.
    if (refusals_.violations(peer->key()) == 1) output_.warn(refusals_.recent().back());
  }
  return std::move(pending.changed);
}

Link* FailureDetector::apply_change(MemberId id) {
  const RemotePeer* peer = peers_.find(id);
  const RemoteMember* member = members().find(id);
  if (peer == nullptr || member == nullptr) return nullptr;
  if (member->state == Liveness::kDead && !peer->dead) {
    peers_.set_dead(peer->key(), true);
    output_.info(peer->config.name + " is dead: it does not respond to probes");
    return peer->link;
  }
  if (member->state == Liveness::kAlive && peer->dead) {
    peers_.set_dead(peer->key(), false);
    output_.info(peer->config.name + " is alive");
  }
  return nullptr;
}

// A linked peer counts as alive before its first SWIM message too.
bool FailureDetector::alive(const PublicKey& key) const {
  const RemoteMember* member = members().find(member_of(key));
  if (member == nullptr) return false;
  return member->state == Liveness::kAlive || (member->linked && member->incarnation == 0);
}

bool FailureDetector::lacks_swim(const PublicKey& key) const {
  const RemoteMember* member = members().find(member_of(key));
  return member != nullptr && member->incarnation == 0;
}

Link* FailureDetector::link_to(MemberId id) const {
  const RemotePeer* peer = peers_.find(id);
  return peer == nullptr ? nullptr : peer->link;
}

}  // namespace gossip
