// Monoids that summarize numbers in constant space.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "crdt/monoid/monoid.h"

namespace crdt {

struct Count {
  std::uint64_t value = 0;

  void add() { ++value; }
  void combine(const Count& other) { value += other.value; }
  void write(ByteWriter& out) const { out.varint(value); }
  [[nodiscard]] static Count read(ByteReader& in) { return {in.varint()}; }

  bool operator==(const Count&) const = default;
};

// Wraps around on overflow. Saturation would depend on the order.
struct Sum {
  std::int64_t value = 0;

  void add(std::int64_t number) {
    value = static_cast<std::int64_t>(static_cast<std::uint64_t>(value) +
                                      static_cast<std::uint64_t>(number));
  }
  void combine(const Sum& other) { add(other.value); }
  void write(ByteWriter& out) const { out.varint(zigzag(static_cast<std::uint64_t>(value))); }
  [[nodiscard]] static Sum read(ByteReader& in) {
    return {static_cast<std::int64_t>(unzigzag(in.varint()))};
  }

  bool operator==(const Sum&) const = default;
};

template <class Better>
struct Extreme {
  std::optional<std::int64_t> value;

  void add(std::int64_t number) {
    if (!value || Better()(number, *value)) value = number;
  }
  void combine(const Extreme& other) {
    if (other.value) add(*other.value);
  }
  void write(ByteWriter& out) const {
    out.byte(value ? 1 : 0);
    if (value) Sum{*value}.write(out);
  }
  [[nodiscard]] static Extreme read(ByteReader& in) {
    return in.byte() == 0 ? Extreme{} : Extreme{Sum::read(in).value};
  }

  bool operator==(const Extreme&) const = default;
};

using Min = Extreme<std::less<>>;
using Max = Extreme<std::greater<>>;

// Divides only when it is read, so rounding does not depend on the order.
struct Mean {
  Sum sum;
  Count count;

  [[nodiscard]] std::optional<double> value() const {
    if (count.value == 0) return std::nullopt;
    return static_cast<double>(sum.value) / static_cast<double>(count.value);
  }
  void add(std::int64_t number) { combine({{number}, {1}}); }
  void combine(const Mean& other) {
    sum.combine(other.sum);
    count.combine(other.count);
  }
  void write(ByteWriter& out) const {
    sum.write(out);
    count.write(out);
  }
  [[nodiscard]] static Mean read(ByteReader& in) { return {Sum::read(in), Count::read(in)}; }

  bool operator==(const Mean&) const = default;
};

}  // namespace crdt
