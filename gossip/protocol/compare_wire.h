// CompareWire: what peers say while they compare their stores (gossip/sync/anti_entropy_checker.h),
// to bytes and back.
//
// Shape    step and round, then five lists, each behind its length (crdt/base/byte_io.h). Of most
//          messages all but one are empty.
// Errors   a message that breaks a limit is refused. A step of a later version is skipped.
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

// What Compare::wanted says of an item's hash.
[[nodiscard]] std::uint32_t short_hash(std::uint64_t hash);
[[nodiscard]] std::vector<std::uint32_t> short_hashes(const std::set<std::uint64_t>& hashes);

}  // namespace gossip
