// The initial configuration and keys of a run's machines, derived from the seed.
//
// If Options::members is 0, each configuration lists all nodes. Otherwise the cluster has a roster,
// as after `muster init --operator-dir`. The first `members` machines have entries signed by an
// operator, and the others are empty until a node joins there.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/replica/replica.h"
#include "simulation/plan/options.h"
#include "simulation/plan/plan.h"
#include "slack/fake/core/setup.h"
#include "slack/fake/trackers/tracker.h"

namespace simulation {

inline constexpr const char* kPagerUrl = "https://pager.test/page";

// Admin tokens that every node accepts. The first can only read.
inline constexpr const char* kReaderToken = "checker.simulation";
inline constexpr const char* kOperatorToken = "operator.simulation";

// Slack's signing secret in every run.
inline constexpr const char* kSigningSecret = "secret";

inline constexpr std::chrono::seconds kPersonaSweep{120};

inline constexpr const char* kClusterName = "simulation";

// The seed address in runs with FaultKind::kMove. It is resolved by the simulator.
inline constexpr const char* kSeedName = "seed.simulation";

struct Setup {
  gossip::PrivateKey identity;
  char suffix = 'a';
  std::vector<gossip::PeerConfig> peers;  // Set in clusters without a roster.
  std::set<gossip::VerifyKey> operators;  // With a roster: the operators' keys.
  std::vector<crdt::Record> roster;       // With a roster: the entries known so far.
  // With a roster: the secret that all members share.
  std::optional<gossip::PreSharedKey> cluster_secret;
};

// Returns the node's name, which is also its initial address.
[[nodiscard]] inline std::string name_of(NodeIndex node) { return std::string(1, letter_of(node)); }

// With Options::first_day, each node is a site of its own.
[[nodiscard]] inline std::string site_url_of(NodeIndex node) {
  return "https://" + name_of(node) + ".site.test";
}

// Returns each node's setup, or nothing for an empty machine. `name` gives its name in a roster.
[[nodiscard]] std::vector<std::optional<Setup>> first_setups(
    const Options& options, std::string (*name)(NodeIndex) = name_of);

[[nodiscard]] node::ReplicaConfig config_of(const Options& options, NodeIndex node,
                                            const Setup& setup);
void enable_oauth(const slack::fake::SlackSetup& workspace, node::ReplicaConfig& config);

[[nodiscard]] gossip::SigningSeed operator_seed(std::uint64_t seed);

// Returns the node's key. Each data folder on a machine has its own, and `folder` counts them from
// 0.
[[nodiscard]] gossip::PrivateKey identity_of(std::uint64_t seed, NodeIndex node,
                                             std::uint64_t folder);

// The seed selects its kind.
[[nodiscard]] slack::fake::IssueTracker tracker_of(const Options& options);

}  // namespace simulation
