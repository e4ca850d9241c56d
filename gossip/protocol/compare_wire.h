// Encodes the Compare message, which anti-entropy checks and set reconciliation use.
//
// The body is the step, the round and five length-prefixed lists (crdt/base/byte_io.h). Most
// messages use only one list. A message that exceeds a limit is an error. A message with an unknown
// step is skipped.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "gossip/protocol/message.h"

namespace gossip {

[[nodiscard]] crdt::Bytes compare_body(const Compare& compare);
[[nodiscard]] crdt::Result<std::optional<Compare>> decode_compare(crdt::BytesView body);

// Returns the upper half of an item's hash, as used in Compare::wanted.
[[nodiscard]] std::uint32_t short_hash(std::uint64_t hash);
[[nodiscard]] std::vector<std::uint32_t> short_hashes(const std::set<std::uint64_t>& hashes);

}  // namespace gossip
