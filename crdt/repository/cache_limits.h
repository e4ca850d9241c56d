// The memory limits of the document cache (crdt/repository/components/document_cache.h).
#pragma once

#include <cstddef>

namespace crdt {

struct CacheLimits {
  // Recently used documents. This holds about 500 channels with 16 tasks each.
  std::size_t recent_bytes = std::size_t{12} << 20;
  // Unloaded documents. This holds about 15,000 such channels, or 700,000 tasks in large ones.
  std::size_t unloaded_bytes = std::size_t{32} << 20;
};

}  // namespace crdt
