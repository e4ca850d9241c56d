#include "gossip/swim/member_table.h"

#include <algorithm>

#include "crdt/base/hash64.h"

namespace gossip {
namespace {

// Peers compare digests of these hashes, so the definition is part of the wire format.
std::uint64_t hash_member(MemberId id, std::uint64_t incarnation, Liveness state) {
  if (incarnation == 0) return 0;  // The same as for a member that is not in the table.
  return crdt::mix64(id.value + crdt::mix64(4 * incarnation + static_cast<std::uint64_t>(state)));
}

}  // namespace

const RemoteMember* MemberTable::find(MemberId id) const {
  const auto found = members_.find(id);
  return found == members_.end() ? nullptr : &found->second;
}

RemoteMember* MemberTable::find(MemberId id) {
  const auto found = members_.find(id);
  return found == members_.end() ? nullptr : &found->second;
}

bool MemberTable::add(crdt::Instant now, MemberId id) {
  return id != self_.id && members_.try_emplace(id, RemoteMember{.since = now}).second;
}

void MemberTable::remove(MemberId id) {
  set_state(members_.at(id).since, id, 0, Liveness::kDead);  // Takes it out of the digest.
  set_linked(id, false);
  std::erase(changed_, id);
  members_.erase(id);
  features_.set(id, {});
}

void MemberTable::set_linked(MemberId id, bool linked) {
  if (std::exchange(members_.at(id).linked, linked) == linked) return;
  linked_count_ = linked ? linked_count_ + 1 : linked_count_ - 1;
}

void MemberTable::set_state(crdt::Instant now, MemberId id, std::uint64_t incarnation,
                            Liveness state) {
  RemoteMember& member = members_.at(id);
  digest_ ^=
      hash_member(id, member.incarnation, member.state) ^ hash_member(id, incarnation, state);
  if (state != Liveness::kSuspect) suspicions_.erase(id);
  if (std::exchange(member.state, state) != state) {
    member.since = now;
    changed_.push_back(id);
  }
  member.incarnation = incarnation;
  if (incarnation <= kJumpMax) member.jumped = false;
  revision_ = {revision_.count + 1, now};
}

bool MemberTable::probeable(MemberId id) const {
  const RemoteMember* member = find(id);
  return member != nullptr && member->incarnation > 0 && member->state != Liveness::kDead;
}

std::vector<MemberId> MemberTable::draw_linked(crdt::Rng& rng, std::size_t count,
                                               MemberId except) const {
  std::vector<MemberId> candidates;
  for (const auto& [id, member] : members_) {
    if (member.linked && member.state == Liveness::kAlive && id != except) {
      candidates.push_back(id);
    }
  }
  count = std::min(count, candidates.size());
  for (std::size_t i = 0; i < count; ++i) {
    std::swap(candidates[i], candidates[i + rng.below(candidates.size() - i)]);
  }
  candidates.resize(count);
  return candidates;
}

MembershipUpdate MemberTable::update_about(MemberId id) const {
  if (id == self_.id) {
    return {id, self_.incarnation, Liveness::kAlive, id, self_.sparse && self_.ready};
  }
  const RemoteMember& member = members_.at(id);
  const auto suspicion = suspicions_.find(id);
  const MemberId by = suspicion == suspicions_.end() ? self_.id : suspicion->second.first_accuser();
  return {id, member.incarnation, member.state, by, self_.sparse && member.ready};
}

std::uint32_t MemberTable::digest() const {
  const std::uint64_t sum = digest_ ^ hash_member(self_.id, self_.incarnation, Liveness::kAlive);
  return static_cast<std::uint32_t>(sum ^ (sum >> 32));
}

}  // namespace gossip
