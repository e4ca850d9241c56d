// Encodes the infrequent messages with Cap'n Proto (gossip/protocol/wire.capnp).
// gossip/protocol/wire.h describes errors.
//
// message.h describes each message and field. The schema explains the older wire names of some.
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

// REQUIRES a message without a custom encoding in gossip/protocol/wire.cc.
[[nodiscard]] CapnpBody capnp_body(const Message& message);

// Returns nullopt for a message of an unknown kind, which the caller skips.
[[nodiscard]] crdt::Result<std::optional<Message>> decode_capnp(crdt::BytesView body, bool packed);

}  // namespace gossip
