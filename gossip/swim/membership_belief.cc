// Membership's half that listens: what others say, and what of it is believed.
#include <algorithm>
#include <utility>

#include "gossip/swim/membership.h"

namespace gossip {
namespace {

using crdt::Instant;

// Every byte of the statement counts alike. As published for SplitMix64.
std::uint64_t mixed(std::uint64_t value) {
  value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
  value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
  return value ^ (value >> 31);
}

// Of a statement, for the digest of a view: the xor of all of them.
std::uint64_t digest_of(MemberId id, std::uint64_t incarnation, Liveness state) {
  if (incarnation == 0) return 0;  // Not heard of: as if it were not listed.
  return mixed(id.value + mixed(4 * incarnation + static_cast<std::uint64_t>(state)));
}

}  // namespace

std::uint32_t Membership::view() const {
  const std::uint64_t all = digest_ ^ digest_of(self_, incarnation_, Liveness::kAlive);
  return static_cast<std::uint32_t>(all ^ (all >> 32));
}

MembershipUpdate Membership::news_of(MemberId id, const Member& member) const {
  const auto suspicion = suspicions_.find(id);
  const MemberId by = suspicion == suspicions_.end() ? self_ : suspicion->second.first_accuser();
  return {id, member.incarnation, member.state, by, sparse_ && member.ready};
}

MembershipUpdate Membership::own_news() const {
  return {self_, incarnation_, Liveness::kAlive, self_, sparse_ && ready_};
}

void Membership::set(Instant now, MemberId id, Member& member, std::uint64_t incarnation,
                     Liveness state) {
  digest_ ^= digest_of(id, member.incarnation, member.state) ^ digest_of(id, incarnation, state);
  if (state != Liveness::kSuspect) suspicions_.erase(id);
  dead_ += state == Liveness::kDead ? 1 : 0;
  dead_ -= member.state == Liveness::kDead ? 1 : 0;
  if (std::exchange(member.state, state) != state) {
    member.since = now;
    output_.changed.push_back(id);
  }
  member.incarnation = incarnation;
  if (incarnation <= kJumpMax) leapt_.erase(id);
  view_every_.reset();
  view_at_ = now + view_every_.delay();
}

// Evidence found here.
void Membership::accuse(Instant now, MemberId id, bool certain) {
  Member* member = known(id);
  if (member == nullptr || !probeable(id)) return;
  const MembershipUpdate update{id, member->incarnation, Liveness::kSuspect, self_};
  const auto suspicion = suspicions_.find(id);
  if (suspicion == suspicions_.end()) {
    suspect(now, id, *member, update);
    send_all({update});
  } else if (suspicion->second.confirm(self_)) {
    tell(now, update);
    send_all({update});
  }
  if (certain) suspicions_.at(id).mark_certain();
}

// It is suspect from now on, as `update` says.
void Membership::suspect(Instant now, MemberId id, Member& member, const MembershipUpdate& update) {
  set(now, id, member, update.incarnation, Liveness::kSuspect);
  // Only who is linked can confirm: where no link is left, there is nothing to wait for.
  const auto is_linked = [&](MemberId other) {
    const Member* found = find(other);
    return found != nullptr && found->linked;
  };
  const std::size_t unfit = (member.linked ? 1u : 0u) + (is_linked(update.by) ? 1u : 0u);
  suspicions_.insert_or_assign(id, Suspicion(now, update.by, linked_ - std::min(linked_, unfit)));
  tell(now, update);
}

void Membership::on_message(Instant now, MemberId from, const Swim& message) {
  Member* member = known(from);
  if (member == nullptr || !member->linked || message.incarnation == 0) return;
  if (!credible(from, *member, message.incarnation)) return output_.violators.push_back(from);
  hear_claim(now, from, *member, message);
  for (const MembershipUpdate& update : message.updates) hear_news(now, from, update);
  switch (message.kind) {
    case SwimKind::kProbe:
      send(from, with_news(this->message(SwimKind::kAck, message.number), from));
      return compare_views(now, from, message);
    case SwimKind::kAck:
      hear_ack(from, message);
      return compare_views(now, from, message);
    case SwimKind::kProbeFor:
      return hear_probe_for(now, from, message);
    case SwimKind::kNack:
      return hear_nack(now, message);
    case SwimKind::kUpdates:
      return;
    case SwimKind::kView:
      return answer_view(from, message);
  }
}

// A member says each of its incarnations on all of its links, and refutes nothing beyond kJumpMax.
bool Membership::credible(MemberId from, Member& member, std::uint64_t claimed) {
  if (claimed > kIncarnationMax) return false;
  const bool leaps = claimed > member.incarnation && claimed - member.incarnation > kJumpMax + 1;
  if (std::exchange(member.spoke, true)) return !leaps;
  if (leaps) leapt_.insert(from);
  return true;
}

// What it says of itself. An accusation ends only where it was heard: with a greater incarnation.
void Membership::hear_claim(Instant now, MemberId from, Member& member, const Swim& message) {
  member.ready = message.ready;
  const std::uint64_t claimed = message.incarnation;
  if (claimed > member.incarnation || member.incarnation - claimed > kJumpMax) {
    const bool new_here = member.incarnation == 0;
    set(now, from, member, claimed, Liveness::kAlive);
    // For those that it has no link with.
    if (!new_here || sparse_) tell(now, news_of(from, member));
    return;
  }
  if (claimed == member.incarnation && member.state == Liveness::kAlive) return;
  Swim answer = this->message(SwimKind::kUpdates);
  answer.updates.push_back(news_of(from, member));
  send(from, std::move(answer));
}

void Membership::hear_news(Instant now, MemberId from, const MembershipUpdate& update) {
  if (update.member == self_) return hear_of_self(now, from, update);
  Member* member = known(update.member);
  if (member == nullptr || update.incarnation < member->incarnation) return;
  if (update.incarnation - member->incarnation > kJumpMax) return output_.violators.push_back(from);
  learn_features(now, *member, update);
  const bool newer = update.incarnation > member->incarnation;
  if (update.state == Liveness::kAlive) {
    if (!newer) return;
    set(now, update.member, *member, update.incarnation, Liveness::kAlive);
    if (!member->linked) member->ready = update.ready;
    tell(now, update);
    if (member->linked) output_.to_ping.push_back(update.member);
    return;
  }
  if (!newer && member->state == Liveness::kDead) return;
  const bool dead = update.state == Liveness::kDead;
  if (dead && !member->linked) {
    set(now, update.member, *member, update.incarnation, Liveness::kDead);
    return tell(now, update);
  }
  const auto suspicion = suspicions_.find(update.member);
  if (newer || suspicion == suspicions_.end()) {
    suspect(now, update.member, *member,
            {update.member, update.incarnation, Liveness::kSuspect, update.by});
    // Who declared it dead has no link to tell it so; nor has, where they are few, who suspects it.
    if (dead || sparse_)
      send(update.member, with_news(this->message(SwimKind::kUpdates), update.member));
    if (sparse_ && member->linked) urgent_.push_back(update.member);  // Few can confirm it.
  } else if (suspicion->second.confirm(update.by) && !dead) {
    tell(now, update);
  }
  if (dead) suspicions_.at(update.member).mark_certain();
}

// A new incarnation may run another release, so it replaces what was known, even with nothing.
void Membership::learn_features(Instant now, const Member& member, const MembershipUpdate& update) {
  if (!sparse_ || member.linked) return;
  const bool newer = update.incarnation > member.incarnation;
  if (!newer && !features_.of(update.member).empty()) return;
  if (features_.set(update.member, update.features) && !newer)
    tell(now, news_of(update.member, member));
}

void Membership::hear_of_self(Instant now, MemberId from, const MembershipUpdate& update) {
  if (update.incarnation < incarnation_) {
    if (update.state != Liveness::kAlive) send(from, message(SwimKind::kUpdates));
    return;
  }
  if (update.incarnation == incarnation_ && update.state == Liveness::kAlive) return;
  if (update.incarnation - incarnation_ > kJumpMax) return output_.violators.push_back(from);
  if (update.state != Liveness::kAlive) worsen(1);
  refute(now, update.incarnation);
}

void Membership::refute(Instant now, std::uint64_t above) {
  incarnation_ = above + 1;
  send_all({});
  tell(now, own_news());
}

void Membership::hear_probe_for(Instant now, MemberId from, const Swim& message) {
  const Member* target = find(message.target);
  if (target == nullptr || !target->linked || relays_.size() >= kRelaysMax) {
    return send(from, this->message(SwimKind::kNack, message.number));
  }
  const std::uint32_t number = next_number_++;
  // In time for a Nack before the asker's own probe ends.
  relays_[number] = {from, message.number, message.target, now + scaled(period_ * 2 / 5)};
  send(message.target, with_news(this->message(SwimKind::kProbe, number), message.target));
}

void Membership::hear_ack(MemberId from, const Swim& message) {
  if (const auto relay = relays_.find(message.number); relay != relays_.end()) {
    if (relay->second.target != from) return;
    send(relay->second.requester, this->message(SwimKind::kAck, relay->second.requester_number));
    relays_.erase(relay);
    return;
  }
  if (!probe_ || probe_->number != message.number) return;
  if (probe_->target != from && !probe_->asked_others) return;
  probe_.reset();
  worsen(-1);
}

void Membership::hear_nack(Instant now, const Swim& message) {
  if (!probe_ || probe_->number != message.number || probe_->nacks == probe_->proxies) return;
  ++probe_->nacks;
  // Nobody is left who could still bring an answer.
  if (!probe_->linked && probe_->nacks == probe_->proxies) fail_probe(now);
}

// --- views ---

void Membership::compare_views(Instant now, MemberId from, const Swim& message) {
  const bool same_features =
      message.feature_view == 0 || message.feature_view == features_.digest();
  if ((message.view == view() && same_features) || !news_.empty() || view_at_ > now) return;
  Swim all = this->message(SwimKind::kView);
  all.updates.push_back(own_news());
  for (const auto& [id, member] : members_) {
    if (member.incarnation > 0) all.updates.push_back(news_of(id, member));
  }
  send(from, std::move(all));
  view_at_ = now + view_every_.next();
}

void Membership::answer_view(MemberId from, const Swim& message) {
  std::map<MemberId, const MembershipUpdate*> theirs;
  for (const MembershipUpdate& update : message.updates) theirs[update.member] = &update;
  Swim answer = this->message(SwimKind::kUpdates);
  for (const auto& [id, member] : members_) {
    if (member.incarnation == 0 || id == from) continue;
    const auto said = theirs.find(id);
    const bool better =
        said == theirs.end() || said->second->incarnation < member.incarnation ||
        (said->second->incarnation == member.incarnation && said->second->state < member.state);
    const bool lacks_features = !better && message.feature_view != 0 &&
                                said->second->features.empty() && !features_.of(id).empty();
    if (better || lacks_features) answer.updates.push_back(news_of(id, member));
  }
  if (!answer.updates.empty()) send(from, std::move(answer));
}

}  // namespace gossip
