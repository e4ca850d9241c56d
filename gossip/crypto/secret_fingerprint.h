// A fingerprint lets two peers check that they hold the same secret without revealing it.
//
// The empty secret has the fingerprint 0. Two other secrets collide with probability 2^-64.
#pragma once

#include <cstdint>

#include "crdt/base/bytes.h"

namespace gossip {

[[nodiscard]] std::uint64_t secret_fingerprint(crdt::BytesView secret);

}  // namespace gossip
