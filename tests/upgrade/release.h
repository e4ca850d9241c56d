// The released binary that the upgrade tests start from.
#pragma once

#include <cstdlib>
#include <stdexcept>
#include <string>

namespace tests {

inline std::string released_binary() {
  const char* path = std::getenv("MUSTER_RELEASED_BINARY");
  if (path != nullptr) return path;
  throw std::runtime_error("MUSTER_RELEASED_BINARY is not set; use ./run upgrade-test");
}

}  // namespace tests
