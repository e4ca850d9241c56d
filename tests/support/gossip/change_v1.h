// A frozen wire version 1 decoder for the messages that do not use Cap'n Proto: name definitions,
// pushes, acknowledgements and anti-entropy messages. It renders them as text.
//
// It follows the format descriptions in crdt/codec/compact_delta.h, crdt/codec/compact_names.h,
// gossip/protocol/change_wire.h and gossip/protocol/compare_wire.h, but shares no code with them.
// Do not update it when they change.
//
// The functions throw std::runtime_error if version 1 cannot read the input. They do not check size
// limits.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "crdt/base/bytes.h"

namespace tests {

// The names defined on one direction of a link, by slot.
using NamesV1 = std::map<std::uint64_t, crdt::Bytes>;

void define_v1(crdt::BytesView body, NamesV1& names);
[[nodiscard]] std::string push_v1(crdt::BytesView body, const NamesV1& names);
[[nodiscard]] std::string pushed_v1(crdt::BytesView body);
[[nodiscard]] std::string compare_v1(crdt::BytesView body);

}  // namespace tests
