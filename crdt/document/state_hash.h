// A hash of a document's whole state. Equal version vectors with different hashes reveal a bug or a
// reused dot.
//
// It is a 128-bit BLAKE2b hash of the version vector and of all live leaves in dot order. Numbers
// are 8 bytes, big-endian, and strings are length-prefixed. The admin API exposes the hash, so its
// definition must not change between releases.
#pragma once

#include <compare>
#include <cstdint>

#include "crdt/document/document.h"

namespace crdt {

struct StateHash {
  std::uint64_t high = 0;
  std::uint64_t low = 0;

  auto operator<=>(const StateHash&) const = default;
};

[[nodiscard]] StateHash state_hash(const Document& document);

}  // namespace crdt
