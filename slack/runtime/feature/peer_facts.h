// What a peer knows of trouble without waiting for a health check.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "crdt/base/instant.h"

namespace slack {

struct OtherPeer {
  std::string name;
  bool is_reachable = false;
  bool is_active = false;            // It is neither joining nor drained.
  std::set<std::string> features{};  // Empty if they are unknown.
};

// The latest refused delivery of a sender whose credential is genuine.
struct RefusedSender {
  crdt::WallTime at;
  std::string error;
  std::optional<crdt::WallTime> revoked_at{};  // Set if that is the cause.
};

using RefusedSenders = std::map<std::string, RefusedSender>;  // By the token's name.

// When an authenticated request last came, by its Host header.
using Arrivals = std::map<std::string, crdt::WallTime>;

struct PeerFacts {
  bool is_active = true;
  std::vector<OtherPeer> others{};
  RefusedSenders refused_senders{};
  Arrivals arrivals{};
  bool has_older_peer = false;  // A member runs the previous release.
};

}  // namespace slack
