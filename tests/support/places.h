// Paths of the source tree and of this build's programs. CMake generates the definitions in a
// separate file, so that no other object file depends on the location of the build.
#pragma once

#include <string>

namespace tests {

const std::string& source_dir();
const std::string& muster_binary();
const std::string& maelstrom_binary();
// Empty in sanitizer builds, which cannot preload libraries.
const std::string& power_loss_shim();

}  // namespace tests
