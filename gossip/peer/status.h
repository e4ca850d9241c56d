// PeerStatus, Holder, Census: what a Peer answers about the others.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "gossip/crypto/noise_keys.h"
#include "gossip/protocol/features.h"

namespace gossip {

// One peer, of the configuration or the roster, for operators.
struct PeerStatus {
  std::string name;
  std::string address;
  // "linked", "dialling" or "down"; "relayed" where it is alive, but its changes come through
  // others, as in a large cluster.
  std::string state;
  std::uint64_t their_cursor = 0;  // What it covers of this log, as far as it has said.
  std::uint64_t our_cursor = 0;    // What is covered here of its log, as far as that is known.
  std::uint64_t lag = 0;           // Rows of this log that it does not cover.
  bool catching_up = false;        // It says that its store is.
  std::uint64_t their_head = 0;    // Where its log stood when it was last heard.
  PublicKey public_key;
  std::string software;                // What it says it runs; empty while it is not linked.
  std::chrono::seconds lag_age{0};     // For how long it has lacked its lag. The owner fills it in.
  std::string member;                  // "alive", "suspect" or "dead", as far as is known here,
  std::chrono::seconds member_for{0};  // for so long.
  std::uint64_t incarnation = 0;       // 0: it has not been heard of since this process began.
  std::string trouble;                 // Why it cannot be dialled; empty where it is linked.
  bool lag_unknown = false;            // It has not said since this process began.
  std::uint64_t lies = 0;              // Times that it broke a rule, and was refused.
  std::uint64_t skipped = 0;           // Messages of it that only a later release understands.
  char letter = 0;                     // Of the tasks that it makes; 0 where that is not known.
  bool doubled = false;                // Two processes have its key, and take turns.
  bool other_signing_secret = false;   // Than this peer: Slack's requests pass at one of them.
  bool other_cluster_secret = false;   // Whom either invites cannot join at the other.
  std::uint16_t keep_days = 0;         // For how long it would keep records; 0: not known.
  FeatureVersions features;            // As last announced.
};

// Whether another peer holds a row of this log durably, as far as it has said.
struct Holder {
  std::string name;
  bool durable = false;
};

// What all peers held at some moment; see Peer::missing().
struct Census {
  std::map<PublicKey, std::uint64_t> heads;  // Where their logs stood.
  std::optional<std::uint64_t> ours;         // Where this one did once it covered all of those.
  std::optional<std::uint32_t> asked;        // In a large cluster: the first question of it.
};

}  // namespace gossip
