// Probes for `muster doctor`: a handshake with a peer, a store's lock and a listener's port.
//
// Probes block and leave no trace. The handshake of probe_peer() ends once the other side has
// proven its key, so the probe's own temporary key is never sent.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "gossip/crypto/noise_keys.h"
#include "gossip/protocol/config.h"
#include "node/findings/finding.h"

namespace node::cli {

struct PeerProbe {
  enum class Reached {
    kNobody,        // The connection failed.
    kSilent,        // Connected, but no handshake response came.
    kOtherCluster,  // The cluster name or the protocol version differs.
    kOtherKey,      // A peer of this cluster, with an unexpected key.
    kPeer,
  };

  Reached reached = Reached::kNobody;
  std::string detail;  // The error, or for kOtherKey the key in hexadecimal.
};

[[nodiscard]] PeerProbe probe_peer(const std::string& address, const std::string& cluster,
                                   const std::optional<gossip::PublicKey>& expected,
                                   std::chrono::milliseconds timeout);

// Whether the peer with this key runs at `address`, and answers that the node of `own` is removed.
// Only that peer learns who asks.
[[nodiscard]] bool is_removed_by(const std::string& address, const gossip::PublicKey& key,
                                 const gossip::Config& own, std::chrono::milliseconds timeout);

// Returns the holder of the store's lock, such as "process 7", or "" if it is free.
[[nodiscard]] std::string holder_of_store(const std::string& dir);

// Reports if the host in this peer's advertised "host:port" does not resolve.
[[nodiscard]] Findings examine_address(const std::string& address);

// Prints the findings of examine_address() to standard error.
void warn_of_address(const std::string& address);

// Returns why "host:port" cannot be bound, or "" if it can.
[[nodiscard]] std::string why_no_listener(const std::string& address);

}  // namespace node::cli
