// The identity and configuration of this node. They are constant for the lifetime of a Peer.
#pragma once

#include <string>

#include "crdt/document/dot.h"
#include "gossip/crypto/noise_keys.h"
#include "gossip/protocol/config.h"

namespace gossip {

struct LocalNode {
  Config config;
  std::string name;
  PublicKey key;
  crdt::ReplicaId epoch;  // The replica id under which this process writes.
};

}  // namespace gossip
