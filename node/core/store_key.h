// The rules for store keys. Every Store enforces them, so that code which works in the simulator
// also works on LMDB.
#pragma once

#include <cstddef>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"

namespace node {

inline constexpr std::size_t kStoreKeyBytesMax = 511;  // The limit of Debian's LMDB build.

// Keys that start with a zero byte are reserved for the store's metadata.
inline void check_store_key(crdt::BytesView key) {
  CHECK(!key.empty());
  CHECK(key.size() <= kStoreKeyBytesMax);
  CHECK(key.front() != '\0');
}

}  // namespace node
