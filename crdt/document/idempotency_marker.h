// The packed form of an idempotency marker (crdt/types/idempotency.h).
//
// Markers are by far the most numerous leaves of a busy document and have a uniform shape, so a
// Document packs each into 64 bytes, a quarter of a Leaf's memory. pack() and unpack() are
// inverses. A marker that does not fit the packed form stays a Leaf. The path of a marker is
// "h/<request id in 32 hex digits>".
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "crdt/base/check.h"
#include "crdt/base/result.h"
#include "crdt/document/leaf.h"

namespace crdt {

// Stores up to `kMax` bytes inline.
template <std::size_t kMax>
class ShortBytes {
  static_assert(kMax <= 255);

 public:
  // REQUIRES bytes.size() <= kMax.
  explicit ShortBytes(BytesView bytes) : size_(static_cast<std::uint8_t>(bytes.size())) {
    CHECK(bytes.size() <= kMax);
    bytes.copy(bytes_.data(), kMax);
  }

  [[nodiscard]] BytesView view() const { return {bytes_.data(), size_}; }

  bool operator==(const ShortBytes&) const = default;

 private:
  std::array<char, kMax> bytes_{};
  std::uint8_t size_ = 0;
};

struct IdempotencyMarker {
  static constexpr std::size_t kNoteBytesMax = 8;           // Fits an event number.
  static constexpr std::size_t kPackedAuthorBytesMax = 14;  // The remainder of the 64 bytes.

  RequestId request;
  Dot dot;
  LwwTimestamp timestamp;
  ShortBytes<kNoteBytesMax> note;
  ShortBytes<kPackedAuthorBytesMax> author;

  bool operator==(const IdempotencyMarker&) const = default;
};
static_assert(sizeof(IdempotencyMarker) == 64);

// Orders markers by request, then by dot. Also supports lookup by request.
struct MarkerOrder {
  using is_transparent = void;

  bool operator()(const IdempotencyMarker& a, const IdempotencyMarker& b) const {
    if (a.request != b.request) return a.request < b.request;
    return a.dot < b.dot;
  }
  bool operator()(const IdempotencyMarker& a, const RequestId& b) const { return a.request < b; }
  bool operator()(const RequestId& a, const IdempotencyMarker& b) const { return a < b.request; }
};

[[nodiscard]] std::string marker_path(const RequestId& request);

// The inverse of marker_path(). Returns nullopt for any other path.
[[nodiscard]] std::optional<RequestId> marker_request(std::string_view path);

[[nodiscard]] std::optional<IdempotencyMarker> pack(const Leaf& leaf);
[[nodiscard]] Leaf unpack(const IdempotencyMarker& marker);

// Hashes all fields, for digests. A packable marker is never kept as a Leaf, so this need not equal
// the hash of the unpacked leaf.
[[nodiscard]] std::uint64_t hash_of(const IdempotencyMarker& marker);

// The stored form, written with crdt/base/byte_io.h.
[[nodiscard]] Bytes encode(const IdempotencyMarker& marker);
[[nodiscard]] Result<IdempotencyMarker> decode_marker(BytesView bytes);

}  // namespace crdt
