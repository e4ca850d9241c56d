// The released binary that the upgrade tests start from.
#pragma once

#include <cstdlib>
#include <stdexcept>
#include <string>

#include "tests/cluster/cluster.h"

namespace tests {

inline std::string released_binary() {
  const char* path = std::getenv("MUSTER_RELEASED_BINARY");
  if (path != nullptr) return path;
  throw std::runtime_error("MUSTER_RELEASED_BINARY is not set; use ./run upgrade-test");
}

// Returns 5 for release 0.5.0.
inline int released_number() {
  const std::string version = checked_output({released_binary(), "--version"});
  return std::stoi(version.substr(version.find('.') + 1));
}

}  // namespace tests
