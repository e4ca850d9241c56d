// ByteWriter, ByteReader: numbers and runs of bytes, one after another. For the store's own rows,
// and for what peers say about every change (crdt/codec/compact_delta.h).
//
// Units    a number is 8 bytes big-endian; a run is its length as a number, then its bytes; a
//          short run is its length as a varint, then its bytes. A varint is 7 bits a byte, the
//          lowest first, with the top bit set on all but the last; one number has one form.
// Errors   reading past the end makes the reader bad() for good and yields zeros and empty runs.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>

#include "crdt/base/bytes.h"

namespace crdt {

// A difference, modulo 2^64, as a number that is small where the difference is near 0 either way.
[[nodiscard]] inline std::uint64_t zigzag(std::uint64_t difference) {
  return difference << 1 ^ (difference >> 63 != 0 ? ~std::uint64_t{0} : 0);
}
[[nodiscard]] inline std::uint64_t unzigzag(std::uint64_t value) {
  return value >> 1 ^ (value % 2 != 0 ? ~std::uint64_t{0} : 0);
}

class ByteWriter {
 public:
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
  // One that is longer than `size_max` makes the reader bad().
  [[nodiscard]] BytesView length_prefixed(std::size_t size_max) {
    const std::uint64_t size = varint();
    if (size > size_max) fail();
    return bytes(size);
  }
  // All of `out`, or nothing of it.
  ByteReader& fill(std::span<std::uint8_t> out) {
    const BytesView read = bytes(out.size());
    std::copy(read.begin(), read.end(), out.begin());
    return *this;
  }

  [[nodiscard]] std::uint64_t varint() {
    std::uint64_t value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      const std::uint64_t byte = this->byte();
      if (shift == 63 && byte > 1) break;  // Past 64 bits.
      value |= (byte & 127) << shift;
      if (byte < 128) {
        if (byte == 0 && shift > 0) break;  // A longer form of the same number.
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

  // What was read makes no sense: as if it had ended here.
  void fail() { bad_ = true; }

  [[nodiscard]] std::size_t left() const { return in_.size(); }
  [[nodiscard]] bool bad() const { return bad_; }
  [[nodiscard]] bool at_end() const { return in_.empty() && !bad_; }

 private:
  BytesView in_;
  bool bad_ = false;
};

}  // namespace crdt
