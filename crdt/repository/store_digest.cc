#include "crdt/repository/store_digest.h"

#include "crdt/base/byte_io.h"
#include "crdt/base/hash64.h"

namespace crdt {

std::uint64_t document_hash(const std::string& key, const Document& document) {
  return document_hash(key, document.version(), document.leaf_sum());
}

std::uint64_t document_hash(const std::string& key, const VersionVector& version,
                            std::uint64_t leaf_sum) {
  const auto& entries = version.entries();
  ByteWriter out;
  out.reserve(key.size() + 16 * (1 + entries.size())).length_prefixed64(key).number(leaf_sum);
  for (const auto& [replica, counter] : entries) out.number(replica.value).number(counter);
  return hash64(out.take());
}

std::uint64_t record_hash(BytesView key, BytesView value) {
  ByteWriter out;
  out.reserve(16 + key.size() + value.size()).length_prefixed64(key).length_prefixed64(value);
  return hash64(out.take());
}

std::size_t digest_part_of(BytesView key) { return hash64(key) % kDigestParts; }

}  // namespace crdt
