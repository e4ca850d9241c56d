// SecretMark: shows two peers whether they hold the same secret, and nobody what it is.
//
// Units    0 where there is none. Two secrets have the same mark once in 2^64.
#pragma once

#include <cstdint>

#include "crdt/base/bytes.h"

namespace gossip {

[[nodiscard]] std::uint64_t secret_fingerprint(crdt::BytesView secret);

}  // namespace gossip
