// Checks the peers' rosters against what the operators have signed with each key.
//
// 1. A founder is never unapproved.
// 2. A node is no member if all that admits it was signed by a retired key, and not kept.
// 3. After healing, all peers have the same operator keys, and no stored rotation retires one.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <string>

#include "gossip/roster/entry.h"
#include "gossip/roster/rotation.h"
#include "simulation/cluster/cluster.h"
#include "simulation/core/failure.h"

namespace simulation {

class RotationChecker {
 public:
  RotationChecker(Cluster& cluster, Scheduler& scheduler, Coverage& coverage, Verdict& verdict)
      : cluster_(cluster), scheduler_(scheduler), coverage_(coverage), verdict_(verdict) {}

  void rotated(const gossip::Rotation& rotation);
  // An operator has signed this entry or its permit.
  void signed_entry(const crdt::Record& record);

  // Whether `node` stores a rotation that retires the signer of this entry and does not keep it.
  [[nodiscard]] bool may_be_void(const crdt::Bytes& entry, NodeIndex node) const;
  // The most that the rotations add to the notice of a removal.
  [[nodiscard]] std::size_t proof_bytes() const { return proof_bytes_; }

  // These take responses to GET /peers.
  void check_members(NodeIndex node, const nlohmann::json& roster);
  void check_converged(const std::map<NodeIndex, nlohmann::json>& rosters);

 private:
  struct Signed {
    std::string node;  // The key in hexadecimal.
    std::size_t generation = 0;
    gossip::RecordHash hash{};
    bool joins = false;
  };

  [[nodiscard]] std::size_t generation_of(const std::string& key) const;
  [[nodiscard]] std::size_t oldest_generation(const nlohmann::json& roster) const;
  [[nodiscard]] bool is_shut_out(const std::string& node, std::size_t oldest) const;
  void expect(bool holds, NodeIndex node, const std::string& otherwise);

  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  Verdict& verdict_;
  std::map<crdt::Bytes, gossip::Rotation> rotations_;  // By record key.
  std::map<crdt::Bytes, Signed> entries_;              // By record key.
  std::size_t proof_bytes_ = 0;
};

}  // namespace simulation
