// Commutative monoids: summaries that can be combined in any order and grouping.
//
// A default-constructed value is the identity, and combine() is associative and commutative. Equal
// values have equal bytes. All arithmetic is on integers, so results are identical on every peer.
// Unlike a CRDT merge, combine() is not idempotent: the caller must add each input exactly once.
#pragma once

#include <concepts>
#include <optional>

#include "crdt/base/byte_io.h"

namespace crdt {

template <class M>
concept Monoid =
    std::regular<M> && requires(M value, const M other, ByteWriter out, ByteReader in) {
      value.combine(other);
      other.write(out);
      { M::read(in) } -> std::same_as<M>;  // Makes the reader bad() if the bytes are invalid.
    };

template <Monoid M>
[[nodiscard]] Bytes encode_monoid(const M& value) {
  ByteWriter out;
  value.write(out);
  return out.take();
}

template <Monoid M>
[[nodiscard]] std::optional<M> decode_monoid(BytesView bytes) {
  ByteReader in(bytes);
  M value = M::read(in);
  return in.at_end() ? std::optional(std::move(value)) : std::nullopt;
}

}  // namespace crdt
