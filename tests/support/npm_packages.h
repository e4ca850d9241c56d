// The npm packages of tests/npm/suite, for tests that run programs in Node.
#pragma once

#include <filesystem>

#include "tests/support/places.h"
#include "tests/support/process.h"

namespace tests {

// Returns a folder with node_modules. Throws if the packages cannot be installed.
inline std::filesystem::path npm_packages() {
  std::filesystem::path folder = std::filesystem::path(muster_binary()).parent_path() / "npm";
  checked_output({source_dir() + "/tests/support/npm_install.sh", "suite", folder});
  return folder;
}

}  // namespace tests
