// A lightweight C++ scanner for tests/tidy_test.cc, which needs no compiler.
//
// Comments and literals are blanked before any search. The results are meaningless for text that is
// not valid C++.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace tests {

struct SourceFile {
  std::string path;  // Relative to the repository root, with '/' separators.
  std::string text;
};

struct Function {
  std::size_t line;    // The first line of the signature, counted from 1.
  std::size_t length;  // In lines, including the signature and the closing brace.
};

[[nodiscard]] std::vector<std::string> lines_of(const std::string& text);

// Replaces comments and literals with spaces. Preserves line breaks and #include paths.
[[nodiscard]] std::string code_of(const std::string& text);

// Whether `line` contains `name` at word boundaries: "rand(" does not match "operand(". A `name`
// that ends in '_' matches as a prefix.
[[nodiscard]] bool mentions(const std::string& line, const std::string& name);

// Returns the path of an #include line, or an empty string for any other line.
[[nodiscard]] std::string included_by(const std::string& line);

// Returns the functions at namespace or class scope. Lambdas and local types count as part of the
// enclosing function.
[[nodiscard]] std::vector<Function> functions_of(const std::string& text);

}  // namespace tests
