// Prepares a peer's directory from the bootstrap file, before every start of the peer.
//
// A container cannot tell a first start from a lost volume. A peer with a new directory is
// therefore not ready until it has synced with a peer that is ready or, at the cluster's first
// start, with all initial peers.
#pragma once

#include <string>

#include "crdt/base/result.h"
#include "node/cli/bootstrap/cluster_keys.h"

namespace node::cli {

// Returns config.json for `peer`. `settings` is a JSON merge patch (RFC 7386), or empty. It may not
// change the keys that make up the peer's identity. install_config() validates the rest.
[[nodiscard]] crdt::Result<std::string> bootstrap_config(const ClusterKeys& keys,
                                                         const PeerKeys& peer,
                                                         const std::string& settings);

// Creates the missing files in `dir`, except config.json. Returns whether the peer is new.
// Changes nothing in a directory of another peer. An interrupted call can be repeated.
[[nodiscard]] crdt::Result<bool> prepare_peer_directory(const std::string& dir,
                                                        const ClusterKeys& keys,
                                                        const PeerKeys& peer);

// Returns a warning about `fault` if the peer can start with its present config.json. Fails if it
// cannot, or with `strict`.
[[nodiscard]] crdt::Result<std::string> keep_previous_config(const std::string& dir,
                                                             const crdt::Error& fault, bool strict);

// Replaces config.json with `config` if its keys and values are valid, and returns "". Otherwise it
// keeps a valid config.json and returns a warning, or fails if there is none. A `config` that only
// lacks Slack's credentials is written with a warning instead of failing.
//
// With `strict`, the secrets must be readable too, and every fault is an error.
[[nodiscard]] crdt::Result<std::string> install_config(const std::string& dir,
                                                       const std::string& config, bool strict);

}  // namespace node::cli
