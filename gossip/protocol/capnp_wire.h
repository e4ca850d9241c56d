// PlainWire: the bodies of the messages that are said once a link or once a repair, as Cap'n Proto
// has them (gossip/protocol/wire.capnp).
//
// Errors   as gossip/protocol/wire.h.
#pragma once

#include <optional>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "gossip/protocol/message.h"

namespace gossip {

struct CapnpBody {
  crdt::Bytes body;
  bool packed = false;
};

// REQUIRES a message that has no form of its own (gossip/protocol/change_wire.h,
// gossip/protocol/compare_wire.h).
[[nodiscard]] CapnpBody capnp_body(const Message& message);

// Nothing for a message that is to be skipped.
[[nodiscard]] crdt::Result<std::optional<Message>> decode_capnp(crdt::BytesView body, bool packed);

}  // namespace gossip
