// Computes the length of the common prefix of two strings. It compares words first, because
// adjacent keys and paths share most of their bytes.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>

#include "crdt/base/bytes.h"

namespace crdt {

[[nodiscard]] inline std::size_t common_prefix_size(BytesView a, BytesView b) {
  const std::size_t size = std::min(a.size(), b.size());
  std::size_t shared = 0;
  for (std::uint64_t x = 0, y = 0; shared + sizeof x <= size; shared += sizeof x) {
    std::memcpy(&x, a.data() + shared, sizeof x);
    std::memcpy(&y, b.data() + shared, sizeof y);
    if (x != y) break;
  }
  while (shared < size && a[shared] == b[shared]) ++shared;
  return shared;
}

}  // namespace crdt
