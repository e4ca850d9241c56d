// The fields of a peer's GET /status that the demo and the tests use.
//
// Parsing fails if a field is missing, and ignores unknown fields.
#pragma once

#include <cstdint>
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

}  // namespace node::cli
