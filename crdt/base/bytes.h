// Byte strings. They are std::string because LMDB, Cap'n Proto, JSON and sockets all accept one
// without a copy. Only the name of the type distinguishes bytes from text.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace crdt {

using Bytes = std::string;
using BytesView = std::string_view;

// Returns the pointer type that C libraries expect.
[[nodiscard]] inline const unsigned char* unsigned_data(BytesView bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}

// Joins strings with one allocation. A chain of + may need one for each part.
template <class... Parts>
[[nodiscard]] std::string concat(const Parts&... parts) {
  std::string all;
  all.reserve((std::string_view(parts).size() + ...));
  (all.append(parts), ...);
  return all;
}

// Lower-case hexadecimal, two characters per byte.
[[nodiscard]] std::string to_hex(BytesView bytes);

// The inverse of to_hex(). Accepts upper case. Returns an empty result for invalid input.
[[nodiscard]] Bytes from_hex(std::string_view text);

// Converts between a number and 8 big-endian bytes, which sort in numeric order.
[[nodiscard]] Bytes big_endian(std::uint64_t value);
[[nodiscard]] std::uint64_t from_big_endian(BytesView eight);  // REQUIRES eight.size() == 8

}  // namespace crdt
