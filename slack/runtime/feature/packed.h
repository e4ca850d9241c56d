// Packs the fields of a value into the bytes of one leaf.
//
// A string is a varint length and its bytes. Numbers, enums and times (in microseconds) are
// varints. A vector, an optional or a map is a count and its items. A struct lists its fields in
// `static auto fields(auto& self)`. Readers ignore extra bytes and read missing fields as zero, so
// a later release may append fields to a stored value, unless that is an item.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#include "crdt/base/byte_io.h"
#include "crdt/base/instant.h"

namespace slack {

template <class T>
inline constexpr bool kIsVector = false;
template <class T>
inline constexpr bool kIsVector<std::vector<T>> = true;

template <class T>
concept PackedOptional = std::is_same_v<T, std::optional<typename T::value_type>>;
template <class T>
concept PackedMap = requires { typename T::mapped_type; };

template <class T>
void pack_into(crdt::ByteWriter& out, const T& value) {
  if constexpr (std::is_same_v<T, std::string>) {
    out.length_prefixed(value);
  } else if constexpr (std::is_same_v<T, crdt::WallTime>) {
    pack_into(out, value.time_since_epoch().count());
  } else if constexpr (kIsVector<T>) {
    out.varint(value.size());
    for (const auto& item : value) pack_into(out, item);
  } else if constexpr (PackedOptional<T>) {
    out.varint(value ? 1 : 0);
    if (value) pack_into(out, *value);
  } else if constexpr (PackedMap<T>) {
    out.varint(value.size());
    for (const auto& [key, item] : value) {
      pack_into(out, key);
      pack_into(out, item);
    }
  } else if constexpr (std::is_same_v<T, std::chrono::seconds>) {
    pack_into(out, value.count());
  } else if constexpr (std::is_class_v<T>) {
    std::apply([&](const auto&... field) { (pack_into(out, field), ...); }, T::fields(value));
  } else {
    out.varint(static_cast<std::uint64_t>(value));
  }
}

template <class T>
void unpack_from(crdt::ByteReader& in, T& value) {
  if constexpr (std::is_same_v<T, std::string>) {
    value = in.length_prefixed();
  } else if constexpr (std::is_same_v<T, crdt::WallTime>) {
    constexpr std::uint64_t kMicrosMax = std::uint64_t{1} << 61;  // Leaves room for arithmetic.
    value = crdt::WallTime(std::chrono::microseconds(std::min(in.varint(), kMicrosMax)));
  } else if constexpr (kIsVector<T>) {
    for (std::uint64_t left = in.varint(); left > 0 && !in.bad(); --left) {
      unpack_from(in, value.emplace_back());
    }
  } else if constexpr (PackedOptional<T>) {
    if (in.varint() != 0) unpack_from(in, value.emplace());
  } else if constexpr (PackedMap<T>) {
    for (std::uint64_t left = in.varint(); left > 0 && !in.bad(); --left) {
      std::pair<typename T::key_type, typename T::mapped_type> entry;
      unpack_from(in, entry.first);
      unpack_from(in, entry.second);
      value.insert(std::move(entry));
    }
  } else if constexpr (std::is_same_v<T, std::chrono::seconds>) {
    value = T(static_cast<std::uint32_t>(in.varint()));
  } else if constexpr (std::is_class_v<T>) {
    std::apply([&](auto&... field) { (unpack_from(in, field), ...); }, T::fields(value));
  } else {
    value = static_cast<T>(in.varint());
  }
}

template <class T>
[[nodiscard]] crdt::Bytes pack(const T& value) {
  crdt::ByteWriter out;
  pack_into(out, value);
  return out.take();
}

template <class T>
[[nodiscard]] T unpack(crdt::BytesView bytes) {
  crdt::ByteReader in(bytes);
  T value{};
  unpack_from(in, value);
  return value;
}

}  // namespace slack
