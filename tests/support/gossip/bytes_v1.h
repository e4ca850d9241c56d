// Reads numbers and length-prefixed bytes in the format of wire version 1. It deliberately shares
// no code with crdt/base/byte_io.h.
#pragma once

#include <cstdint>
#include <stdexcept>

#include "crdt/base/bytes.h"

namespace tests {

class BytesV1 {
 public:
  explicit BytesV1(crdt::BytesView bytes) : left_(bytes) {}

  [[nodiscard]] bool empty() const { return left_.empty(); }

  crdt::BytesView take(std::uint64_t size) {
    if (size > left_.size()) throw std::runtime_error("it ends too soon");
    const crdt::BytesView taken = left_.substr(0, size);
    left_.remove_prefix(size);
    return taken;
  }

  std::uint64_t fixed(std::size_t size) {
    std::uint64_t value = 0;
    for (const char byte : take(size)) value = value << 8 | static_cast<std::uint8_t>(byte);
    return value;
  }

  // Reads a varint: seven bits per byte, least significant first.
  std::uint64_t number() {
    std::uint64_t value = 0;
    for (int shift = 0;; shift += 7) {
      const std::uint64_t byte = fixed(1);
      value |= (byte & 127) << shift;
      if (byte < 128) return value;
    }
  }

  // Reads a zigzag-encoded signed varint.
  std::uint64_t difference() {
    const std::uint64_t value = number();
    return value % 2 == 0 ? value / 2 : ~(value / 2);
  }

  crdt::BytesView length_prefixed() { return take(number()); }

 private:
  crdt::BytesView left_;
};

}  // namespace tests
