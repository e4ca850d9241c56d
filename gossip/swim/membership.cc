#include "gossip/swim/membership.h"

#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/deadline.h"

namespace gossip {

using crdt::Instant;

Membership::Membership(MemberId self, std::uint64_t incarnation, const crdt::Rng::Seed& seed,
                       std::chrono::milliseconds period)
    : rng_(seed),
      table_({self, incarnation}),
      disseminator_(table_, rng_),
      suspicions_(table_, disseminator_, period),
      order_(table_, rng_),
      prober_(table_, disseminator_, suspicions_, order_, rng_, period),
      relay_(table_, disseminator_, suspicions_, prober_),
      updates_(table_, disseminator_, suspicions_, order_, prober_),
      views_(table_, disseminator_) {
  CHECK(incarnation > 0);
}

void Membership::add(Instant now, MemberId id) {
  if (!table_.add(now, id)) return;
  order_.restart();
  if (started_) suspicions_.await_contact(now);
}

void Membership::remove(MemberId id) {
  if (table_.find(id) == nullptr) return;
  table_.remove(id);
  disseminator_.remove(id);
  order_.remove(id);
  prober_.remove(id);
}

void Membership::set_ready(Instant now, bool ready) {
  LocalMember& self = table_.self();
  if (std::exchange(self.ready, ready) == ready) return;
  // Members without a link learn this from an update, which needs a new incarnation to spread.
  if (self.sparse) return updates_.refute(now, self.incarnation);
  disseminator_.broadcast({});
}

void Membership::link_up(Instant now, MemberId id) {
  RemoteMember* member = table_.find(id);
  if (member == nullptr || member->linked) return;
  table_.set_linked(id, true);
  member->heard_on_link = false;
  disseminator_.on_link_up(now);
  Swim greeting = disseminator_.message(SwimKind::kUpdates);
  if (member->incarnation > 0 && member->state != Liveness::kAlive) {
    greeting.updates.push_back(table_.update_about(id));  // Lets the member refute it.
  }
  disseminator_.send(id, std::move(greeting));
}

void Membership::link_down(Instant now, MemberId id, bool needed) {
  RemoteMember* member = table_.find(id);
  if (member == nullptr || !member->linked) return;
  table_.set_linked(id, false);
  member->ready = member->ready && table_.self().sparse;
  if (member->incarnation == 0 && member->state == Liveness::kSuspect) {
    member->since = now;
    suspicions_.await_contact(now);
  }
  if (needed && member->state == Liveness::kAlive) order_.add_urgent(id);
  prober_.on_link_down(now, id);
}

void Membership::unreachable(Instant now, MemberId id) {
  const RemoteMember* member = table_.find(id);
  if (member != nullptr && !member->linked) suspicions_.accuse(now, id, /*certain=*/true);
}

void Membership::on_message(Instant now, MemberId from, const Swim& message) {
  if (!updates_.on_message(now, from, message)) return;
  switch (message.kind) {
    case SwimKind::kProbe:
      disseminator_.send_with_updates(from, disseminator_.message(SwimKind::kAck, message.number));
      return views_.compare_digests(now, from, message);
    case SwimKind::kAck:
      prober_.round_trips().on_ack(now, from, message.number);
      if (!relay_.on_ack(from, message.number)) prober_.on_ack(from, message.number);
      return views_.compare_digests(now, from, message);
    case SwimKind::kProbeFor:
      return relay_.on_request(now, from, message);
    case SwimKind::kNack:
      return prober_.on_nack(now, message.number);
    case SwimKind::kUpdates:
      return;
    case SwimKind::kView:
      return views_.on_view(from, message);
  }
}

void Membership::tick(Instant now) {
  if (!std::exchange(started_, true)) start(now);
  if (const auto delay = now - wake_at(); delay > kLateMax) on_stall(delay);
  prober_.check_timeouts(now);
  relay_.tick(now);
  suspicions_.tick(now);
  prober_.probe_if_due(now);
  disseminator_.tick(now);
}

MembershipOutput Membership::take_output() {
  return {disseminator_.take_sends(), table_.take_changed(), updates_.take_to_ping(),
          updates_.take_violators()};
}

Instant Membership::wake_at() const {
  std::optional<Instant> earliest = prober_.wake_at();
  crdt::keep_earliest(earliest, relay_.wake_at());
  crdt::keep_earliest(earliest, suspicions_.wake_at());
  crdt::keep_earliest(earliest, disseminator_.wake_at());
  return *earliest;
}

void Membership::start(Instant now) {
  suspicions_.start(now);
  prober_.start(now);
  views_.start(now);
  disseminator_.enqueue(now, table_.update_about(table_.self().id));
}

// This process could not receive answers during the stall, so the other members get that time back.
void Membership::on_stall(crdt::SteadyClock::duration delay) {
  prober_.postpone(delay);
  relay_.postpone(delay);
  suspicions_.postpone(delay);
  prober_.adjust_health(1);
}

}  // namespace gossip
