// The dialer's handshake payload, which proves its membership to a peer that does not know it.
//
// A node may join on one side of a network partition, and its sponsor may fail before the other
// side has received the entry. Only the node itself can then deliver it.
//
// The payload is the dialer's release, for operators. In a roster cluster, a zero byte and the
// dialer's lineage follow: its own entries, its sponsor's, and so on up to one that an operator
// signed. Entries beyond kHandshakePayloadBytesMax are omitted, and the dialer is then accepted
// only by peers that already have them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/document/record.h"
#include "gossip/roster/roster.h"

namespace gossip {

// Returns the node's lineage, with the rotations that a peer may have missed. Both go back in time,
// and they take turns, so that only the oldest of each are omitted.
[[nodiscard]] std::vector<crdt::Record> credentials_of(const Roster& roster, const PublicKey& node);

[[nodiscard]] crdt::Bytes introduce(const std::string& software,
                                    const std::vector<crdt::Record>& lineage);

// Both functions accept any handshake payload. A malformed one contains no records.
[[nodiscard]] std::string_view software_in(crdt::BytesView payload);
[[nodiscard]] std::vector<crdt::Record> records_in(crdt::BytesView payload);

}  // namespace gossip
