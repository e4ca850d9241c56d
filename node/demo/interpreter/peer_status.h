// The fields of a peer's GET /status that the demo and the tests use.
//
// Parsing fails if a field is missing, and ignores unknown fields.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"

namespace node::cli {

struct LinkStatus {
  std::string name;
  std::string state;  // "linked", "dialling" or "down"
  std::uint64_t lag = 0;
};

struct PeerStatus {
  std::string name;
  std::uint64_t log_head = 0;
  std::uint64_t documents = 0;
  std::uint64_t records = 0;
  std::uint64_t conflicts = 0;  // Also 0 if the peer did not count them.
  std::string state_hash;       // Equal on two peers exactly if their states are equal.
  bool read_only = false;
  bool ready = false;
  std::vector<LinkStatus> peers;
};

[[nodiscard]] crdt::Result<PeerStatus> parse_peer_status(std::string_view body);

struct SeenPeer {
  std::string name;
  std::optional<PeerStatus> status{};  // Unset for a peer that takes no links.
};

// Succeeds if each peer is linked to exactly those that it can reach, and has the same state as
// they. Otherwise, the Error names the first obstacle. `can_link` counts the peers from 1.
[[nodiscard]] crdt::Result<void> require_settled(const std::vector<SeenPeer>& peers,
                                                 const std::function<bool(int, int)>& can_link);
[[nodiscard]] crdt::Error unsettled_after(std::chrono::milliseconds time,
                                          const crdt::Error& obstacle);

}  // namespace node::cli
