#include "gossip/cluster/work_ownership.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "crdt/base/injected_bugs.h"

namespace gossip {

bool WorkOwnership::update(crdt::Instant now, bool eligible) {
  const bool synchronized = peers_.synchronized();
  const bool announced = readiness_.announced();
  eligible_ = eligible;
  readiness_.update(now, {may_own_work_ && eligible, synchronized || caught_up(), synchronized});
  if (readiness_.announced() && !announced) {
    if (std::exchange(was_ready_, true) || self_.config.starts > 1) ++takeovers_;
  }
  const auto& members = detector_.members().all();
  const auto has_left = [&](const MemberId& id) {
    const auto member = members.find(id);
    return member == members.end() || !is_candidate(id, member->second);
  };
  if (std::erase_if(candidates_, has_left) > 0) ++takeovers_;
  for (const auto& [id, member] : members) {
    if (is_candidate(id, member)) candidates_.insert(id);
  }
  return readiness_.announced();
}

bool WorkOwnership::owns(std::string_view key, std::string_view feature) const {
  return working() && owner_of(key, candidates(feature, Among::kReady)) == member_of(self_.key);
}

OwnerRank WorkOwnership::owner_rank(std::string_view key, std::string_view feature) const {
  const std::vector<MemberId> members = candidates(feature, Among::kReady);
  // Other peers do not count a peer that has stepped aside, so it must rank after all of them.
  if (!may_own_work_) return {members.size(), members.size(), false};
  return {members_before(key, members, member_of(self_.key)), members.size(), working()};
}

OwnerRank WorkOwnership::live_rank(std::string_view key, std::string_view feature) const {
  const std::vector<MemberId> members = candidates(feature, Among::kLive);
  return {members_before(key, members, member_of(self_.key)), members.size(),
          eligible_ && caught_up()};
}

bool WorkOwnership::is_live(const MemberId& id, const RemoteMember& member) const {
  if (member.state == Liveness::kDead) return false;
  if (member.state == Liveness::kAlive) return true;
  // A linked suspect has usually only answered a probe late, and is still doing its work.
  const RemotePeer* peer = peers_.find(id);
  return peer != nullptr && peer->link != nullptr;
}

std::vector<MemberId> WorkOwnership::candidates(std::string_view feature, Among among) const {
  const MemberTable& members = detector_.members();
  std::vector<MemberId> found{member_of(self_.key)};
  for (const auto& [id, member] : members.all()) {
    if (among == Among::kReady ? is_candidate(id, member) : is_live(id, member))
      found.push_back(id);
  }
  return qualified(std::move(found), members.features(), feature);
}

bool WorkOwnership::has_substitute() const {
  const MemberTable& members = detector_.members();
  return std::ranges::any_of(members.all(), [&](const auto& entry) {
    const FeatureVersions& theirs = members.features().of(entry.first);
    const auto supports = [&](const auto& own) {
      return version_of(theirs, own.first) >= own.second;
    };
    return entry.second.state == Liveness::kAlive && entry.second.ready &&
           std::ranges::all_of(self_.config.features, supports);
  });
}

bool WorkOwnership::some_member_runs(std::string_view feature, std::uint16_t version) const {
  const FeatureDirectory& features = detector_.members().features();
  return std::ranges::any_of(peers_.all(), [&](const auto& entry) {
    return version_of(features.of(member_of(entry.first)), feature) == version;
  });
}

bool WorkOwnership::caught_up() const {
  return std::ranges::all_of(peers_.neighbors(), [&](const RemotePeer* peer) {
    return (peer->link != nullptr && peer->link->receiver.live()) ||
           (!detector_.alive(peer->key()) && !crdt::injected(crdt::Bug::kDeadPeerAwaited));
  });
}

}  // namespace gossip
