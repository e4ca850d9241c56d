#include "gossip/protocol/addresses_wire.h"

#include <algorithm>

#include "crdt/base/byte_io.h"

namespace gossip {

bool fits_addresses(std::string_view address) {
  return !address.empty() && address.size() <= kDialAddressBytesMax &&
         std::ranges::all_of(address, [](char c) { return c > ' ' && c <= '~'; });
}

crdt::Bytes addresses_body(const Addresses& addresses) {
  crdt::ByteWriter out;
  for (const MemberAddress& entry : addresses.entries) {
    out.bytes(view_of(entry.key.bytes)).length_prefixed(entry.address);
  }
  return out.take();
}

crdt::Result<Addresses> decode_addresses(crdt::BytesView body) {
  Addresses addresses;
  crdt::ByteReader in(body);
  while (!in.at_end()) {
    MemberAddress& entry = addresses.entries.emplace_back();
    entry.address = in.fill(entry.key.bytes).length_prefixed();
    if (in.bad() || !fits_addresses(entry.address) || addresses.entries.size() > kListMax) {
      return crdt::Error("malformed address list");
    }
  }
  return addresses;
}

}  // namespace gossip
