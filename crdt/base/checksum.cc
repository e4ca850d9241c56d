#include "crdt/base/checksum.h"

#include "crdt/base/hash64.h"

namespace crdt {

Bytes with_checksum(Bytes value) {
  append_checksum(value, 0);
  return value;
}

void append_checksum(Bytes& out, std::size_t from) {
  out += big_endian(hash64(BytesView(out).substr(from)));
}

Result<BytesView> verify_checksum(BytesView raw) {
  if (raw.size() < kChecksumBytes) return Error("stored value is too short for its checksum");
  const BytesView value = raw.substr(0, raw.size() - kChecksumBytes);
  if (from_big_endian(raw.substr(value.size())) != hash64(value)) {
    return Error("stored value does not match its checksum");
  }
  return value;
}

}  // namespace crdt
