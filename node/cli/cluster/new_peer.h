// Creates the first peer of a cluster, or a peer of a cluster whose configurations list the peers.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "crdt/base/result.h"
#include "node/cli/cluster/node_files.h"

namespace node::cli {

struct NewPeer {
  std::string name;
  std::string cluster;
  std::string dir;
  std::string suffix;        // Empty selects a default.
  std::string address;       // Empty selects a default.
  std::string operator_dir;  // Empty creates a peer without a roster.
  // Uses an operator key that `operator_dir` already holds. REQUIRES a cluster name that the key
  // has never signed for, or the peers of the earlier cluster would be members of this one.
  bool reuse_operator_key = false;
  ListenAddresses listen_addresses;
  SiteChoice site;
  bool socket_mode = false;
  nlohmann::json slack_settings = nlohmann::json::object();  // More keys for the `slack` section.
  bool cluster_has_slack = false;                            // See NodeFiles.
};

// Fills in the defaults of `peer`, writes the operator keys and the peer's directory, and drops
// root privileges to the owner of that directory. Termination signals wait until it returns.
[[nodiscard]] crdt::Result<NodeFiles> create_peer(NewPeer& peer);

// Tells the operator what create_peer() made, and how to keep the operator keys.
[[nodiscard]] std::string describe_new_cluster(const NewPeer& peer);

}  // namespace node::cli
