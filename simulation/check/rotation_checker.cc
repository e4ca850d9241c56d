#include "simulation/check/rotation_checker.h"

#include <algorithm>

#include "gossip/roster/roster.h"
#include "simulation/cluster/store_view.h"

namespace simulation {

void RotationChecker::rotated(const gossip::Rotation& rotation) {
  const crdt::Record record = to_record(kClusterName, rotation);
  rotations_.emplace(record.key, rotation);
  proof_bytes_ +=
      record.key.size() + record.value.size() - rotation.kept->size() * sizeof(gossip::RecordHash);
}

void RotationChecker::signed_entry(const crdt::Record& record) {
  const gossip::RosterEntry entry = gossip::read_entry(kClusterName, record).value();
  const gossip::VerifyKey* signer = operator_of(entry);
  if (signer == nullptr) return;
  entries_[record.key] = {to_hex(entry.member.node_key), generation_of(to_hex(*signer)),
                          gossip::record_hash(record),
                          std::holds_alternative<gossip::TokenProof>(entry.proof)};
}

std::size_t RotationChecker::generation_of(const std::string& key) const {
  for (const auto& [record, rotation] : rotations_) {
    if (to_hex(*rotation.to.begin()) == key) return rotation.generation;
  }
  return 0;
}

std::size_t RotationChecker::oldest_generation(const nlohmann::json& roster) const {
  std::size_t oldest = gossip::kGenerationMax;
  for (const nlohmann::json& key : roster.at("operators")) {
    oldest = std::min(oldest, generation_of(key.get<std::string>()));
  }
  return oldest;
}

bool RotationChecker::may_be_void(const crdt::Bytes& entry, NodeIndex node) const {
  return std::ranges::any_of(rotations_, [&](const auto& rotation) {
    const Signed& made = entries_.at(entry);
    return rotation.second.generation > made.generation &&
           !rotation.second.kept->contains(made.hash) &&
           holds_record(cluster_.machine(node).store(), rotation.first);
  });
}

bool RotationChecker::is_shut_out(const std::string& node, std::size_t oldest) const {
  bool has_joined = false;
  for (const auto& [key, made] : entries_) {
    if (made.node != node) continue;
    if (made.generation >= oldest) return false;
    for (const auto& [record, rotation] : rotations_) {
      if (rotation.kept->contains(made.hash)) return false;
    }
    has_joined = has_joined || made.joins;
  }
  return has_joined;
}

void RotationChecker::expect(bool holds, NodeIndex node, const std::string& otherwise) {
  coverage_.ran(Check::kRotationTakesEffect);
  if (!holds)
    verdict_.fail({Check::kRotationTakesEffect, name_of(node) + otherwise, scheduler_.now()});
}

void RotationChecker::check_members(NodeIndex node, const nlohmann::json& roster) {
  for (const nlohmann::json& row : roster.at("peers")) {
    const std::string state = row.value("state", "");
    const std::string key = row.value("key", "");
    const std::string name = row.value("name", "");
    if (state == "unapproved") {
      const auto machine = static_cast<NodeIndex>(name.front() - 'a');
      const auto founder = public_key_of(identity_of(cluster_.options().seed, machine, 0));
      expect(key != to_hex(founder), node, " has lost the founder " + name);
    } else if (state != "removed" && state != "configured") {
      expect(!is_shut_out(key, oldest_generation(roster)), node,
             " lets a replaced key admit " + name);
    }
  }
}

void RotationChecker::check_converged(const std::map<NodeIndex, nlohmann::json>& rosters) {
  for (const auto& [node, roster] : rosters) {
    for (const auto& [record, rotation] : rotations_) {
      if (!holds_record(cluster_.machine(node).store(), record)) continue;
      expect(oldest_generation(roster) >= rotation.generation, node, " trusts a replaced key");
      expect(roster.at("operators") == rosters.begin()->second.at("operators"), node,
             " has other operator keys than another peer");
    }
  }
}

}  // namespace simulation
