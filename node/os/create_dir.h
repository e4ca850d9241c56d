// Creates a folder for its owner alone.
#pragma once

#include <string>

namespace node {

// `dir` with mode 0700, and its parents, where they are missing. 0, or errno.
[[nodiscard]] int create_dir(const std::string& dir);

}  // namespace node
