#include "crdt/document/context_hash.h"

#include "crdt/base/byte_io.h"
#include "crdt/base/hash64.h"

namespace crdt {

std::uint64_t context_hash(const VersionVector& context) {
  ByteWriter out;
  out.reserve(2 * sizeof(std::uint64_t) * context.entries().size());
  for (const auto& [replica, counter] : context.entries()) {
    out.number(replica.value).number(counter);
  }
  return hash64(out.take());
}

}  // namespace crdt
