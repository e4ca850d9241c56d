// Sequential binary encoding, for stored rows and for compact deltas (crdt/codec/compact_delta.h).
//
//   number             8 bytes, big-endian
//   varint             7 bits per byte, lowest first; the top bit is set on all but the last byte
//   length_prefixed    the length as a varint, then the bytes
//   length_prefixed64  the length as a number, then the bytes
//
// Each value has exactly one valid varint encoding. A read past the end makes the reader bad()
// permanently, and returns zero or an empty view.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <utility>

#include "crdt/base/bytes.h"

namespace crdt {

// Maps a signed difference (modulo 2^64) to an unsigned number that is small if the difference is
// near zero.
[[nodiscard]] inline std::uint64_t zigzag(std::uint64_t difference) {
  return difference << 1 ^ (difference >> 63 != 0 ? ~std::uint64_t{0} : 0);
}
[[nodiscard]] inline std::uint64_t unzigzag(std::uint64_t value) {
  return value >> 1 ^ (value % 2 != 0 ? ~std::uint64_t{0} : 0);
}

class ByteWriter {
 public:
  ByteWriter() = default;
  // Continues after `begun`, in its buffer.
  explicit ByteWriter(Bytes begun) : out_(std::move(begun)) {}

  ByteWriter& reserve(std::size_t size) {
    out_.reserve(size);
    return *this;
  }
  ByteWriter& number(std::uint64_t value) {
    out_ += big_endian(value);
    return *this;
  }
  ByteWriter& length_prefixed64(BytesView data) {
    number(data.size());
    out_ += data;
    return *this;
  }
  ByteWriter& varint(std::uint64_t value) {
    for (; value >= 128; value >>= 7) out_.push_back(static_cast<char>(value | 128));
    out_.push_back(static_cast<char>(value));
    return *this;
  }
  ByteWriter& length_prefixed(BytesView data) { return varint(data.size()).bytes(data); }
  ByteWriter& byte(std::uint8_t value) {
    out_.push_back(static_cast<char>(value));
    return *this;
  }
  ByteWriter& bytes(BytesView data) {
    out_ += data;
    return *this;
  }
  [[nodiscard]] std::size_t size() const { return out_.size(); }
  [[nodiscard]] Bytes take() { return std::move(out_); }

 private:
  Bytes out_;
};

class ByteReader {
 public:
  explicit ByteReader(BytesView in) : in_(in) {}

  [[nodiscard]] std::uint64_t number() {
    const BytesView eight = bytes(8);
    return eight.size() == 8 ? from_big_endian(eight) : 0;
  }
  [[nodiscard]] BytesView length_prefixed64() { return bytes(number()); }
  [[nodiscard]] BytesView length_prefixed() { return bytes(varint()); }
  // Makes the reader bad() if the length exceeds `size_max`.
  [[nodiscard]] BytesView length_prefixed(std::size_t size_max) {
    const std::uint64_t size = varint();
    if (size > size_max) fail();
    return bytes(size);
  }
  // Reads out.size() bytes into `out`. Leaves `out` unchanged if the input is too short.
  ByteReader& fill(std::span<std::uint8_t> out) {
    const BytesView read = bytes(out.size());
    std::copy(read.begin(), read.end(), out.begin());
    return *this;
  }

  [[nodiscard]] std::uint64_t varint() {
    std::uint64_t value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      const std::uint64_t byte = this->byte();
      if (shift == 63 && byte > 1) break;  // Overflows 64 bits.
      value |= (byte & 127) << shift;
      if (byte < 128) {
        if (byte == 0 && shift > 0) break;  // Not the shortest encoding.
        return value;
      }
    }
    fail();
    return 0;
  }
  [[nodiscard]] std::uint8_t byte() {
    const BytesView one = bytes(1);
    return one.empty() ? 0 : static_cast<std::uint8_t>(one.front());
  }
  [[nodiscard]] BytesView bytes(std::uint64_t size) {
    if (bad_ || size > in_.size()) {
      fail();
      return {};
    }
    const BytesView out = in_.substr(0, size);
    in_.remove_prefix(size);
    return out;
  }

  // Makes the reader bad(). Callers use it when a value that they have read is invalid.
  void fail() { bad_ = true; }

  [[nodiscard]] std::size_t left() const { return in_.size(); }
  [[nodiscard]] bool bad() const { return bad_; }
  [[nodiscard]] bool at_end() const { return in_.empty() && !bad_; }

 private:
  BytesView in_;
  bool bad_ = false;
};

}  // namespace crdt
