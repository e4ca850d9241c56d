// Creates a directory that only its owner can access.
#pragma once

#include <string>

namespace node {

// Creates `dir` with mode 0700, and its parents, if they are missing. Returns 0 or an errno.
[[nodiscard]] int create_dir(const std::string& dir);

}  // namespace node
