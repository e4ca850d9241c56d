#include "crdt/document/version_hash.h"

#include "crdt/base/byte_io.h"
#include "crdt/base/hash64.h"

namespace crdt {

std::uint64_t version_hash(const VersionVector& version) {
  ByteWriter out;
  out.reserve(2 * sizeof(std::uint64_t) * version.entries().size());
  for (const auto& [replica, counter] : version.entries()) {
    out.number(replica.value).number(counter);
  }
  return hash64(out.take());
}

}  // namespace crdt
