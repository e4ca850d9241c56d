// Encodes the Addresses message. Each entry is a public key and a length-prefixed address.
#pragma once

#include <cstddef>
#include <string_view>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "gossip/protocol/message.h"

namespace gossip {

inline constexpr std::size_t kDialAddressBytesMax = 260;  // The longest DNS name and a port.

// Returns whether an entry may carry `address`: printable ASCII without spaces, within the limit.
[[nodiscard]] bool fits_addresses(std::string_view address);

// REQUIRES at most kListMax entries, each of which satisfies fits_addresses().
[[nodiscard]] crdt::Bytes addresses_body(const Addresses& addresses);
[[nodiscard]] crdt::Result<Addresses> decode_addresses(crdt::BytesView body);

}  // namespace gossip
