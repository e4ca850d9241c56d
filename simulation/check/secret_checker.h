// Checks the cluster secret and the sealed values in the stores of the converged members.
//
// 1. All have the same current secret. It is none that an acknowledged rotation has replaced.
// 2. That secret is sealed to no removed node.
// 3. They can open the provider's settings. If no member is missing, that secret suffices.
// 4. None reads a value that an acknowledged change has replaced.
//
// A change is excused if the peer that acknowledged it has lost its disk or was removed.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <vector>

#include "gossip/roster/keyring.h"
#include "simulation/cluster/cluster.h"
#include "simulation/core/failure.h"

namespace simulation {

// The provider that operator steps change. No workload pages through it.
inline constexpr const char* kSealedProvider = "pushover";

class SecretChecker {
 public:
  // What one peer's store holds at one time.
  struct Holding {
    NodeIndex peer = 0;
    std::uint64_t store_generation = 0;
    std::vector<gossip::RotatedSecret> secrets{};  // The current one is first.
    std::set<std::string> values{};                // Of kSealedProvider, decrypted.
    bool has_unreadable = false;
    bool has_outdated = false;  // The current secret does not open some value.
  };

  SecretChecker(Cluster& cluster, Scheduler& scheduler, Coverage& coverage, Verdict& verdict)
      : cluster_(cluster), scheduler_(scheduler), coverage_(coverage), verdict_(verdict) {}

  [[nodiscard]] Holding holding_of(NodeIndex peer) const;
  // The peer has acknowledged a request that was sent when it held `before`.
  void rotated(const Holding& before) { rotations_.push_back(before); }
  void changed(const Holding& before) { changes_.push_back(before); }

  // `roster` is the answer of one of the `nodes` to GET /peers.
  void check(const std::vector<NodeIndex>& nodes, const nlohmann::json& roster);

 private:
  [[nodiscard]] bool is_lost(const Holding& before, const std::vector<NodeIndex>& nodes) const;
  void check_acknowledged(const Holding& now, const std::vector<NodeIndex>& nodes);
  void require(bool holds, Check check, const Holding& now, const std::string& otherwise);

  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  Verdict& verdict_;
  std::vector<Holding> rotations_;
  std::vector<Holding> changes_;
};

}  // namespace simulation
