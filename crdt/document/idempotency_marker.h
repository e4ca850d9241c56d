// IdempotencyMarker: the leaf that marks a request as handled (crdt/types/idempotency.h), packed.
//
// Marks are by far the most numerous leaves of a busy document and all alike, so a Document keeps
// them in a quarter of a Leaf's memory. pack() and unpack() are inverse; a leaf under a mark's path
// that no mark can express stays a Leaf.
//
// Shape    ordered by request, then dot. The path is "h/<32 hex digits of the request id>".
// Size     64 bytes.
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

// Up to `kMax` bytes in place.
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
  static constexpr std::size_t kNoteBytesMax = 8;           // The number of an event.
  static constexpr std::size_t kPackedAuthorBytesMax = 14;  // What is left of the 64 bytes.

  RequestId request;
  Dot dot;
  LwwTimestamp timestamp;
  ShortBytes<kNoteBytesMax> note;
  ShortBytes<kPackedAuthorBytesMax> author;

  bool operator==(const IdempotencyMarker&) const = default;
};
static_assert(sizeof(IdempotencyMarker) == 64);

// Also finds all marks of one request.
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

// The inverse; nullopt for every other path.
[[nodiscard]] std::optional<RequestId> marker_request(std::string_view path);

[[nodiscard]] std::optional<IdempotencyMarker> pack(const Leaf& leaf);
[[nodiscard]] Leaf unpack(const IdempotencyMarker& marker);

// A hash of all of it, for digests. What a mark can express is never a Leaf, so it need not be the
// hash of one.
[[nodiscard]] std::uint64_t hash_of(const IdempotencyMarker& marker);

// As it is stored, in the form of crdt/base/byte_io.h.
[[nodiscard]] Bytes encode(const IdempotencyMarker& marker);
[[nodiscard]] Result<IdempotencyMarker> decode_marker(BytesView bytes);

}  // namespace crdt
