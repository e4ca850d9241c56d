// The values that a Peer reports about the other peers.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "gossip/crypto/noise_keys.h"
#include "gossip/protocol/features.h"

namespace gossip {

// The status of one other peer, for operators.
struct PeerStatus {
  std::string name;
  std::string address;
  // "linked", "dialling" or "down". "relayed" for a live peer whose changes arrive through others.
  std::string state;
  std::uint64_t their_cursor = 0;  // The position in the local log that it has confirmed.
  std::uint64_t our_cursor = 0;    // This node's position in its log.
  std::uint64_t lag = 0;           // Rows of the local log that it has not confirmed.
  bool catching_up = false;        // It reports that its store is catching up.
  std::uint64_t their_head = 0;    // The last known head of its log.
  PublicKey public_key;
  std::string software;                // Its release. Empty while it is not linked.
  std::chrono::seconds lag_age{0};     // How long it has lagged. The caller fills this in.
  std::string member;                  // "alive", "suspect" or "dead".
  std::chrono::seconds member_for{0};  // How long `member` has had its value.
  std::uint64_t incarnation = 0;       // 0 if nothing is known about it since this process started.
  std::string dial_error;              // The last dial error. Empty while it is linked.
  bool lag_unknown = false;            // There is no usable value for `their_cursor`.
  std::uint64_t violations = 0;        // Its protocol violations.
  std::uint64_t skipped = 0;           // Its messages of kinds that this release does not know.
  char suffix = 0;                     // Its task-number suffix, or 0 if unknown.
  bool duplicate_identity = false;     // Two processes use its key.
  bool other_signing_secret = false;   // Its Slack signing secret differs from this node's.
  bool other_cluster_secret = false;   // Its cluster secret differs from this node's.
  std::uint16_t keep_days = 0;         // Its retention period, or 0 if unknown.
  bool is_too_old = false;             // Its last link was refused: see Config::minimum_version.
  FeatureVersions features;            // The features that it last announced.
  // How far its clock is ahead of this node's, if that is known. The caller fills this in.
  std::optional<std::chrono::milliseconds> clock_ahead{};

  [[nodiscard]] bool is_reachable() const { return state == "linked" || member == "alive"; }
};

// Whether another peer has confirmed that it has stored the local log up to a row.
struct Holder {
  std::string name;
  bool durable = false;
};

// The progress of Peer::start_removal(). The roster shows whether the peer has been removed.
struct RemovalProgress {
  bool committed = false;    // The entry was sent. Before that, the peer cannot have been removed.
  bool refused = false;      // One of the two peers is leaving at another request.
  bool link_closed = false;  // This also happens when the removal succeeds.
};

// The progress of Peer::unconfirmed_peers().
struct ReplicationCheck {
  std::map<PublicKey, std::uint64_t> heads;  // The peers' log heads when the check began.
  std::optional<std::uint64_t> local_head;   // The local log head once all that data had arrived.
  std::optional<std::uint32_t> first_query;  // In a sparse cluster, the number of the first query.
};

}  // namespace gossip
