// The bootstrap file: the keys and the signed roster entry of every peer that a cluster may run.
//
// An operator signs all entries in advance. A container therefore needs neither the operator key
// nor a running peer to become a member, and all containers with this file form the same cluster.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "crdt/base/rng.h"
#include "gossip/crypto/noise_keys.h"
#include "gossip/crypto/signing_keys.h"
#include "gossip/roster/entry.h"

namespace node::cli {

// Each peer needs its own task-number suffix, from a to z.
inline constexpr std::size_t kBootstrapPeersMax = 26;
// A single peer could not tell its first start from the loss of its volume.
inline constexpr std::size_t kBootstrapPeersMin = 2;

// The names and addresses of a cluster's peers.
struct ClusterLayout {
  std::string cluster;
  std::string prefix = "muster";                     // Peer 2 is called "muster-2".
  std::string address = "{name}.muster-peers:7100";  // May contain {name} and {number}.
  std::size_t initial_peers = 3;                     // These are members from the start.
  std::size_t peers_max = 9;                         // The rest become members when they start.
};

struct PeerKeys {
  gossip::PrivateKey identity;
  gossip::RosterEntry entry;
  bool initial = false;
};

struct ClusterKeys {
  std::string cluster;
  gossip::PreSharedKey secret;
  std::set<gossip::VerifyKey> operators;
  std::vector<PeerKeys> peers;
  std::vector<crdt::Record> rotations{};  // They lead from `operators` to later signers of entries.

  // Returns the position in `peers`. The error lists the valid names.
  [[nodiscard]] crdt::Result<std::size_t> index_of(const std::string& name) const;
};

[[nodiscard]] crdt::Result<void> check_layout(const ClusterLayout& layout);

// REQUIRES check_layout(layout), and that `operators` holds the public half of `signer`.
[[nodiscard]] ClusterKeys draw_cluster_keys(const ClusterLayout& layout,
                                            const gossip::SigningSeed& signer,
                                            const std::set<gossip::VerifyKey>& operators,
                                            crdt::Rng& rng);

// Adds those of `rotations` that are needed to prove that `signer` is an operator key.
void add_proof_of(ClusterKeys& keys, const gossip::VerifyKey& signer,
                  const std::vector<crdt::Record>& rotations);

// Gives a peer a new key. Its name, address and suffix stay.
[[nodiscard]] crdt::Result<void> replace_peer_key(ClusterKeys& keys, const std::string& name,
                                                  const gossip::SigningSeed& signer,
                                                  crdt::Rng& rng);

[[nodiscard]] std::string cluster_keys_text(const ClusterKeys& keys);

// Verifies every signature. Errors never quote the text, which holds secrets.
[[nodiscard]] crdt::Result<ClusterKeys> parse_cluster_keys(std::string_view text);

// `path` may be "-".
[[nodiscard]] crdt::Result<ClusterKeys> read_bootstrap_file(const std::string& path);

}  // namespace node::cli
