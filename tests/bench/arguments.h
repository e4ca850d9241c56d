// The main function of a benchmark whose arguments are optional positive numbers.
#pragma once

#include <sodium.h>

#include <cstddef>
#include <cstdio>
#include <exception>
#include <vector>

#include "crdt/base/parse_integer.h"

namespace bench {

using Sizes = std::vector<std::size_t>;

// Replaces the leading defaults in `sizes` with the arguments. Returns the exit code.
inline int run_with_sizes(int argc, char** argv, const char* usage, Sizes sizes,
                          void (*measure)(const Sizes&)) {
  for (std::size_t i = 1; i < static_cast<std::size_t>(argc); ++i) {
    const auto size = crdt::parse_integer<std::size_t>(argv[i]);
    if (i > sizes.size() || !size || *size == 0) {
      std::fprintf(stderr, "usage: ./run bench %s\n", usage);
      return 2;
    }
    sizes[i - 1] = *size;
  }
  if (sodium_init() < 0) return 1;
  std::setvbuf(stdout, nullptr, _IOLBF, 0);
  try {
    measure(sizes);
    return 0;
  } catch (const std::exception& error) {
    std::fprintf(stderr, "%s: %s\n", argv[0], error.what());
    return 1;
  }
}

}  // namespace bench
