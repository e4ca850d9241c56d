#include "gossip/swim/update_receiver.h"

namespace gossip {
namespace {

// Returns whether a member's own incarnation is credible, and records that it has sent one. A
// correct member announces each incarnation on all its links, and refutes only jumps of up to
// kJumpMax. On one link, its incarnation therefore rises by at most kJumpMax + 1 at a time.
bool accept_incarnation(RemoteMember& sender, std::uint64_t claimed) {
  if (claimed > UpdateReceiver::kIncarnationMax) return false;
  const bool jumps =
      claimed > sender.incarnation && claimed - sender.incarnation > MemberTable::kJumpMax + 1;
  if (std::exchange(sender.heard_on_link, true)) return !jumps;
  if (jumps) sender.jumped = true;
  return true;
}

}  // namespace

using crdt::Instant;

bool UpdateReceiver::on_message(Instant now, MemberId from, const Swim& message) {
  RemoteMember* sender = table_.find(from);
  if (sender == nullptr || !sender->linked || message.incarnation == 0) return false;
  if (!accept_incarnation(*sender, message.incarnation)) {
    violators_.push_back(from);
    return false;
  }
  on_sender_state(now, from, *sender, message);
  for (const MembershipUpdate& update : message.updates) on_update(now, from, update);
  return true;
}

void UpdateReceiver::refute(Instant now, std::uint64_t incarnation) {
  table_.self().incarnation = incarnation + 1;
  disseminator_.broadcast({});
  disseminator_.enqueue(now, table_.update_about(table_.self().id));
}

// A message alone does not end a suspicion. The sender must learn of it and raise its incarnation.
void UpdateReceiver::on_sender_state(Instant now, MemberId from, RemoteMember& sender,
                                     const Swim& message) {
  sender.ready = message.ready;
  const std::uint64_t claimed = message.incarnation;
  // The sender could not refute an incarnation that is more than kJumpMax above its own.
  if (claimed > sender.incarnation || sender.incarnation - claimed > MemberTable::kJumpMax) {
    const bool first_contact = sender.incarnation == 0;
    table_.set_state(now, from, claimed, Liveness::kAlive);
    // The update is for the members that have no link with the sender.
    if (!first_contact || table_.self().sparse) {
      disseminator_.enqueue(now, table_.update_about(from));
    }
    return;
  }
  if (claimed == sender.incarnation && sender.state == Liveness::kAlive) return;
  Swim correction = disseminator_.message(SwimKind::kUpdates);
  correction.updates.push_back(table_.update_about(from));
  disseminator_.send(from, std::move(correction));
}

void UpdateReceiver::on_update(Instant now, MemberId from, const MembershipUpdate& update) {
  if (update.member == table_.self().id) return on_update_about_self(now, from, update);
  RemoteMember* member = table_.find(update.member);
  if (member == nullptr || update.incarnation < member->incarnation) return;
  if (update.incarnation - member->incarnation > MemberTable::kJumpMax) {
    return violators_.push_back(from);
  }
  learn_features(now, *member, update);
  if (update.state != Liveness::kAlive) return on_accusation(now, *member, update);
  if (update.incarnation == member->incarnation) return;
  table_.set_state(now, update.member, update.incarnation, Liveness::kAlive);
  if (!member->linked) member->ready = update.ready;
  disseminator_.enqueue(now, update);
  if (member->linked) to_ping_.push_back(update.member);
}

void UpdateReceiver::on_update_about_self(Instant now, MemberId from,
                                          const MembershipUpdate& update) {
  const std::uint64_t own = table_.self().incarnation;
  const bool accused = update.state != Liveness::kAlive;
  if (update.incarnation < own) {
    // The sender has missed the refutation, which every message repeats.
    if (accused) disseminator_.send(from, disseminator_.message(SwimKind::kUpdates));
    return;
  }
  if (update.incarnation == own && !accused) return;
  if (update.incarnation - own > MemberTable::kJumpMax) return violators_.push_back(from);
  if (accused) prober_.adjust_health(1);
  refute(now, update.incarnation);
}

// Handles an update that declares another member suspect or dead.
void UpdateReceiver::on_accusation(Instant now, const RemoteMember& member,
                                   const MembershipUpdate& update) {
  const MemberId id = update.member;
  const bool newer = update.incarnation > member.incarnation;
  if (!newer && member.state == Liveness::kDead) return;
  const bool dead = update.state == Liveness::kDead;
  if (dead && !member.linked) {
    table_.set_state(now, id, update.incarnation, Liveness::kDead);
    return disseminator_.enqueue(now, update);
  }
  const auto suspicion = table_.suspicions().find(id);
  if (newer || suspicion == table_.suspicions().end()) {
    suspicions_.suspect(now, {id, update.incarnation, Liveness::kSuspect, update.by});
    // Notify the suspect, because the accuser cannot: it has closed its link with a dead member,
    // and in a sparse cluster it may never have had one.
    const bool sparse = table_.self().sparse;
    if (dead || sparse) {
      disseminator_.send_with_updates(id, disseminator_.message(SwimKind::kUpdates));
    }
    if (sparse && member.linked) order_.add_urgent(id);  // Only its few neighbors can confirm.
  } else if (suspicion->second.confirm(update.by) && !dead) {
    disseminator_.enqueue(now, update);
  }
  if (dead) table_.suspicions().at(id).set_certain();
}

// A new incarnation may run another release, so its features replace the known ones even if empty.
void UpdateReceiver::learn_features(Instant now, const RemoteMember& member,
                                    const MembershipUpdate& update) {
  if (!table_.self().sparse || member.linked) return;
  const bool newer = update.incarnation > member.incarnation;
  if (!newer && !table_.features().of(update.member).empty()) return;
  if (table_.features().set(update.member, update.features) && !newer) {
    disseminator_.enqueue(now, table_.update_about(update.member));
  }
}

}  // namespace gossip
