// The hashes that summarize a store, so that two peers can compare their data.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>

#include "crdt/base/bytes.h"
#include "crdt/document/document.h"
#include "crdt/document/version_vector.h"

namespace crdt {

// Return the amount that one document or record adds to StoreDigest::hash.
[[nodiscard]] std::uint64_t document_hash(const std::string& key, const Document& document);
[[nodiscard]] std::uint64_t document_hash(const std::string& key, const VersionVector& version,
                                          std::uint64_t leaf_sum);
[[nodiscard]] std::uint64_t record_hash(BytesView key, BytesView value);

// StoreDigest::hash, split by key to locate a difference. The 32 sums take 256 bytes on the wire,
// and a search for one difference collects a thirty-second of the store.
inline constexpr std::size_t kDigestParts = 32;
using DigestParts = std::array<std::uint64_t, kDigestParts>;
[[nodiscard]] std::size_t digest_part_of(BytesView key);

// An intact document or record that the scrub has read.
struct DigestItem {
  BytesView key;
  const Document* document = nullptr;  // nullptr for a record.
  std::uint64_t hash = 0;              // The item's document_hash() or record_hash().
};
using DigestItemVisitor = std::function<void(const DigestItem&)>;

}  // namespace crdt
