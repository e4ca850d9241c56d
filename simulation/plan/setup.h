// Setup: what lies on a run's machines before their nodes start, and the keys that it takes, all
// drawn from the seed.
//
// Shape    where Options::members is 0, each configuration lists all nodes. Else the cluster is one
//          of `muster init --operator-dir`: the first `members` machines belong to it from the
//          start, in an operator's words, and the others are empty until somebody joins there.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/replica/replica.h"
#include "simulation/plan/options.h"
#include "simulation/plan/plan.h"

namespace simulation {

inline constexpr const char* kPagerUrl = "https://pager.test/page";

// Opens every node's status to whoever checks it, and all of it to its operators.
inline constexpr const char* kReaderToken = "checker.simulation";
inline constexpr const char* kOperatorToken = "operator.simulation";

// Slack's secret in every run.
inline constexpr const char* kSigningSecret = "secret";

inline constexpr std::chrono::seconds kPersonaSweep{120};

inline constexpr const char* kClusterName = "simulation";

// The one seed of runs with FaultKind::kMove. Cluster resolves it.
inline constexpr const char* kSeedName = "seed.simulation";

struct Setup {
  gossip::PrivateKey identity;
  char suffix = 'a';
  std::vector<gossip::PeerConfig> peers;               // Where configurations say who there is.
  std::set<gossip::VerifyKey> operators;               // Where an operator does: their keys,
  std::vector<crdt::Record> roster;                    // what is known of the members so far,
  std::optional<gossip::PreSharedKey> cluster_secret;  // and what all of them have.
};

// By node; nothing where a machine is empty.
[[nodiscard]] std::vector<std::optional<Setup>> first_setups(const Options& options);

[[nodiscard]] node::ReplicaConfig config_of(const Options& options, NodeIndex node,
                                            const Setup& setup);

[[nodiscard]] gossip::SigningSeed operator_seed(std::uint64_t seed);

// Every folder on a machine has a key of its own; 0 is the first.
[[nodiscard]] gossip::PrivateKey identity_of(std::uint64_t seed, NodeIndex node,
                                             std::uint64_t folder);

// As peers dial it, and as operators call it.
[[nodiscard]] inline std::string name_of(NodeIndex node) { return std::string(1, letter_of(node)); }

}  // namespace simulation
