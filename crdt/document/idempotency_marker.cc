#include "crdt/document/idempotency_marker.h"

#include <bit>

#include "crdt/base/byte_io.h"
#include "crdt/base/checksum.h"
#include "crdt/base/hash64.h"

namespace crdt {
namespace {

constexpr std::string_view kPrefix = "h/";
constexpr std::size_t kWordDigits = 16;  // Hexadecimal digits in 64 bits.

constexpr std::string_view kHexDigits = "0123456789abcdef";

constexpr std::uint8_t kNoDigit = 16;  // A bit that no digit's value has.
constexpr auto kValues = [] {
  std::array<std::uint8_t, 256> values{};
  values.fill(kNoDigit);
  for (std::uint8_t i = 0; i < kHexDigits.size(); ++i) {
    values[static_cast<unsigned char>(kHexDigits[i])] = i;
  }
  return values;
}();

// Accepts only lower-case digits, so that each request has one path.
std::optional<std::uint64_t> parse_word(std::string_view digits) {
  std::uint64_t word = 0;
  unsigned all = 0;
  for (const char c : digits) {
    const unsigned value = kValues[static_cast<unsigned char>(c)];
    all |= value;
    word = word << 4 | value;
  }
  if ((all & kNoDigit) != 0) return std::nullopt;
  return word;
}

void write_word(std::uint64_t word, char* out) {
  for (std::size_t i = kWordDigits; i > 0; --i, word >>= 4) out[i - 1] = kHexDigits[word & 15];
}

}  // namespace

std::string marker_path(const RequestId& request) {
  std::string path(kPrefix.size() + 2 * kWordDigits, '/');
  kPrefix.copy(path.data(), kPrefix.size());
  write_word(request.high, path.data() + kPrefix.size());
  write_word(request.low, path.data() + kPrefix.size() + kWordDigits);
  return path;
}

std::optional<RequestId> marker_request(std::string_view path) {
  if (!path.starts_with(kPrefix) || path.size() != kPrefix.size() + 2 * kWordDigits) {
    return std::nullopt;
  }
  const auto high = parse_word(path.substr(kPrefix.size(), kWordDigits));
  const auto low = parse_word(path.substr(kPrefix.size() + kWordDigits));
  if (!high || !low) return std::nullopt;
  return RequestId{*high, *low};
}

std::optional<IdempotencyMarker> pack(const Leaf& leaf) {
  const auto request = marker_request(leaf.path);
  const bool fits = request == leaf.origin.request &&
                    leaf.value.size() <= IdempotencyMarker::kNoteBytesMax &&
                    leaf.origin.author.size() <= IdempotencyMarker::kPackedAuthorBytesMax;
  if (!fits) return std::nullopt;
  return IdempotencyMarker{
      *request, leaf.dot, leaf.timestamp, ShortBytes<IdempotencyMarker::kNoteBytesMax>(leaf.value),
      ShortBytes<IdempotencyMarker::kPackedAuthorBytesMax>(leaf.origin.author)};
}

Leaf unpack(const IdempotencyMarker& marker) {
  return {marker_path(marker.request), marker.dot, marker.timestamp,
          Origin{marker.request, std::string(marker.author.view())}, Bytes(marker.note.view())};
}

std::uint64_t hash_of(const IdempotencyMarker& marker) {
  std::uint64_t hash = mix64(marker.dot.replica.value + marker.dot.counter);
  hash = mix64(hash ^ std::bit_cast<std::uint64_t>(marker.timestamp.micros));
  hash = mix64(hash ^ marker.request.high) ^ marker.request.low;
  hash = mix64(hash ^ hash64(marker.note.view()));
  return mix64(hash ^ hash64(marker.author.view()));
}

Bytes encode(const IdempotencyMarker& marker) {
  ByteWriter out;
  out.reserve(sizeof marker + kChecksumBytes);
  out.number(marker.request.high).number(marker.request.low);
  out.number(marker.dot.replica.value).varint(marker.dot.counter);
  out.number(static_cast<std::uint64_t>(marker.timestamp.micros));
  return out.length_prefixed(marker.note.view()).length_prefixed(marker.author.view()).take();
}

Result<IdempotencyMarker> decode_marker(BytesView bytes) {
  ByteReader in(bytes);
  const RequestId request{in.number(), in.number()};
  const Dot dot{{in.number()}, in.varint()};
  const LwwTimestamp timestamp{static_cast<std::int64_t>(in.number())};
  const BytesView note = in.length_prefixed();
  const BytesView author = in.length_prefixed();
  const bool fits = note.size() <= IdempotencyMarker::kNoteBytesMax &&
                    author.size() <= IdempotencyMarker::kPackedAuthorBytesMax;
  const bool named = dot.replica != ReplicaId{} && dot.counter > 0;
  if (!in.at_end() || !fits || !named) return Error("idempotency marker is malformed");
  return IdempotencyMarker{request, dot, timestamp,
                           ShortBytes<IdempotencyMarker::kNoteBytesMax>(note),
                           ShortBytes<IdempotencyMarker::kPackedAuthorBytesMax>(author)};
}

}  // namespace crdt
