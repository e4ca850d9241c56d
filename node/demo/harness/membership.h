// Makes the peers of a LocalCluster members: by listing them in each other's configuration, or
// through the commands that an operator runs.
#pragma once

#include <string>
#include <vector>

#include "node/demo/harness/local_cluster.h"

namespace node::cli {

// "a" for peer 1.
[[nodiscard]] inline std::string letter_of_peer(int number) {
  return {static_cast<char>('a' + number - 1)};
}

// Returns the file's text. A missing file gets `text`, or else random hex `digits`, at most 64.
[[nodiscard]] crdt::Result<std::string> load_or_create_secret(const std::string& file,
                                                              std::size_t digits,
                                                              std::string text = {});

// LocalCluster::create() calls one of these.
[[nodiscard]] crdt::Result<void> write_listed_peers(const LocalCluster& cluster);
[[nodiscard]] crdt::Result<void> init_first_peer(const LocalCluster& cluster);

// Gives listed peers the cluster secret that OAuth needs, and merges `settings` into their
// configurations. Call it before any peer starts.
[[nodiscard]] crdt::Result<void> enable_oauth(const LocalCluster& cluster,
                                              const nlohmann::json& settings);

struct CommandResult {
  int code = -1;
  std::string output;  // Standard output and error.
};

// Runs the cluster's `muster` without input. Kills it after the timeout for a peer's start.
CommandResult run_cli(const LocalCluster& cluster, std::vector<std::string> arguments);

// The rest REQUIRES LocalCluster::kInvited, and that the peer `sponsor` runs.

// Runs a command against it with the operator's key, which is in the folder "operator".
CommandResult run_as_operator(const LocalCluster& cluster, std::vector<std::string> arguments,
                              int sponsor = 1);
[[nodiscard]] crdt::Result<std::string> new_join_token(const LocalCluster& cluster,
                                                       int sponsor = 1);
// Runs only `muster join`, so the peer has no other settings than those that joining gives it.
CommandResult join_with_token(const LocalCluster& cluster, const LocalPeer& peer,
                              const std::string& token);
// Also merges the cluster's settings into the new configuration.
[[nodiscard]] crdt::Result<void> invite_and_join(const LocalCluster& cluster, const LocalPeer& peer,
                                                 int sponsor = 1);

}  // namespace node::cli
