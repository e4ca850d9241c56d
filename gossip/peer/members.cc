// Peer's half that knows who is alive: it carries membership's messages over the links, and draws
// what follows from its verdicts.
#include <algorithm>
#include <utility>

#include "crdt/base/planted.h"
#include "gossip/peer/peer.h"
#include "gossip/swim/duty.h"

namespace gossip {

using crdt::Instant;

Peer::Target* Peer::target_of(MemberId id) {
  PublicKey least;
  for (std::size_t i = 0; i < sizeof(id.value); ++i) {
    least.bytes[i] = static_cast<std::uint8_t>(id.value >> (56 - 8 * i));
  }
  const auto found = targets_.lower_bound(least);
  return found == targets_.end() || member_of(found->first) != id ? nullptr : &found->second;
}

Peer::Verdict Peer::on(Instant now, Link& link, const Swim& swim) {
  membership_.heard(now, member_of(*link.channel.remote_static()), swim);
  return std::nullopt;
}

// Whoever says nothing of membership is of an older version: its link is all there is to go by.
bool Peer::believed_alive(const PublicKey& key) const {
  const Membership::Member* member = membership_.find(member_of(key));
  if (member == nullptr) return false;
  return member->state == Liveness::kAlive || (member->linked && member->incarnation == 0);
}

void Peer::tend_members(Instant now) {
  judge_readiness(now);
  MembershipOutput output = membership_.take_output();
  for (MembershipOutput::Send& said : output.sends) {
    const Target* target = target_of(said.to);
    if (target != nullptr && target->link) send(*links_.at(*target->link), said.message);
  }
  for (const MemberId id : output.doubted) {
    const Target* target = target_of(id);
    if (target != nullptr && target->link) ping(*links_.at(*target->link));
  }
  for (const MemberId id : output.lied) {
    Target* target = target_of(id);
    if (target == nullptr) continue;
    blame(*target, "it sent an impossible incarnation number");
    if (target->lies == 1) note(Severity::kWarning, last_refusals_.back());  // Its link stays.
  }
  for (const MemberId id : output.changed) follow(now, id);
}

void Peer::follow(Instant now, MemberId id) {
  Target* target = target_of(id);
  const Membership::Member* member = membership_.find(id);
  if (target == nullptr || member == nullptr) return;
  if (member->state == Liveness::kDead) {
    if (std::exchange(target->noted_dead, true)) return;
    chosen_ = false;
    note(Severity::kInfo, target->config.name + " is dead: it does not respond to probes");
    if (target->link) drop(now, *target->link, "it was declared dead");
  } else if (member->state == Liveness::kAlive && std::exchange(target->noted_dead, false)) {
    chosen_ = false;
    note(Severity::kInfo, target->config.name + " is alive");
  }
}

// Caught up: everything that the living hold is here, or on its way.
bool Peer::caught_up() const {
  return std::all_of(near_.begin(), near_.end(), [&](const auto* entry) {
    const auto& [key, target] = *entry;
    return (target.link && links_.at(*target.link)->receiver.live()) ||
           (!believed_alive(key) && !crdt::planted(crdt::Bug::kDeadPeerAwaited));
  });
}

void Peer::judge_readiness(Instant now) {
  const bool joining = self() != nullptr && self()->member.state == RosterState::kJoining;
  const bool eligible =
      willing_ && !joining && !roster_.removed(public_key_) && repository_.catching_up().empty();
  const bool heard_all = has_heard_all();
  readiness_.update(now, {eligible, heard_all || caught_up(), heard_all});
  membership_.set_ready(now, readiness_.announced());
}

bool Peer::on_duty(std::string_view key, const Requirement& required) const {
  // A link may have closed earlier in this batch, after readiness was last updated.
  if (!readiness_.working() || !caught_up()) return false;
  const MemberId self = member_of(public_key_);
  std::vector<MemberId> fit{self};
  for (const auto& [id, member] : membership_.members()) {
    if (member.state == Liveness::kAlive && member.ready) fit.push_back(id);
  }
  return owner_of(key, qualified(std::move(fit), membership_.features(), required)) == self;
}

bool Peer::has_substitute() const {
  return std::ranges::any_of(membership_.members(), [&](const auto& entry) {
    const FeatureVersions& theirs = membership_.features().of(entry.first);
    const auto runs = [&](const auto& own) { return version_of(theirs, own.first) >= own.second; };
    return entry.second.state == Liveness::kAlive && entry.second.ready &&
           std::ranges::all_of(config_.features, runs);
  });
}

bool Peer::all_support(std::string_view feature, std::uint16_t version) const {
  return std::all_of(targets_.begin(), targets_.end(), [&](const auto& entry) {
    return version_of(membership_.features().of(member_of(entry.first)), feature) >= version;
  });
}

}  // namespace gossip
