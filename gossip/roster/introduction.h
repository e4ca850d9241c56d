// Introduction: what whoever dials hands in beside its key, so that a peer that never heard of it
// lets it link. A node may join on one side of a split and lose its sponsor before the other side
// knows of it; then nobody else is left to tell.
//
// Shape    the dialler's software, for people; where the cluster has a roster, a zero byte and the
//          records that let the dialler in: its own, its sponsor's, and so on to an operator's.
// Size     kHandshakePayloadBytesMax. Of a longer line of sponsors the last ones are left out, and
//          then only who knows them can be told.
// Errors   what makes no sense introduces nobody: its records are none.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/document/record.h"

namespace gossip {

[[nodiscard]] crdt::Bytes introduce(const std::string& software,
                                    const std::vector<crdt::Record>& lineage);

// Of any handshake payload.
[[nodiscard]] std::string_view software_in(crdt::BytesView payload);
[[nodiscard]] std::vector<crdt::Record> records_in(crdt::BytesView payload);

}  // namespace gossip
