// The handshake prologue of links between peers.
#pragma once

#include <string>
#include <string_view>

#include "crdt/base/bytes.h"
#include "gossip/protocol/message.h"

namespace gossip {

// Both ends must use the same prologue, so the handshake fails between clusters or wire versions.
[[nodiscard]] inline crdt::Bytes link_prologue(std::string_view cluster) {
  return "muster wire " + std::to_string(kWireVersion) + " cluster " + std::string(cluster);
}

}  // namespace gossip
