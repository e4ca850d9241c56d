// Converts between byte strings and Cap'n Proto's Data type.
#pragma once

#include <capnp/blob.h>

#include "crdt/base/bytes.h"

namespace gossip {

// The result refers to `bytes`.
[[nodiscard]] inline capnp::Data::Reader data_of(crdt::BytesView bytes) {
  return {crdt::unsigned_data(bytes), bytes.size()};
}

[[nodiscard]] inline crdt::Bytes bytes_of(capnp::Data::Reader data) {
  return {reinterpret_cast<const char*>(data.begin()), data.size()};
}

}  // namespace gossip
