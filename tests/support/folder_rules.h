// Which source folders exist, which are pure, and what each may include. tests/tidy_test.cc
// enforces these rules. All paths name files, relative to the repository root.
#pragma once

#include <string_view>

namespace tests {

// Returns whether the rules cover the folder of `path`.
[[nodiscard]] bool is_listed(std::string_view path);

// Returns whether `path` must not perform I/O, read a clock or draw system randomness.
[[nodiscard]] bool is_pure(std::string_view path);

[[nodiscard]] bool may_include(std::string_view path, std::string_view header);

}  // namespace tests
