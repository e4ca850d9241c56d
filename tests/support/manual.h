// Reads the manual, so that tests can compare its reference tables with the code.
#pragma once

#include <fstream>
#include <iterator>
#include <set>
#include <sstream>
#include <string>

#include "tests/support/places.h"

namespace tests {

// A regular expression for the date before each line of the demo's `phones`, which varies.
inline constexpr const char* kPhonesDate = R"(\w{3} \d+ \w{3}  )";

// `path` starts at the repository's root. Returns "" if the file does not exist.
inline std::string repository_file(const std::string& path) {
  std::ifstream file(source_dir() + "/" + path);
  return {std::istreambuf_iterator<char>(file), {}};
}

// Returns the code spans in the first column of the table rows under `heading`, up to the next
// heading of any level. `heading` includes its '#' signs.
inline std::set<std::string> names_in_manual(const std::string& path, const std::string& heading) {
  std::set<std::string> names;
  std::istringstream page(repository_file(path));
  bool inside = false;
  for (std::string line; std::getline(page, line);) {
    if (line.starts_with('#')) inside = line == heading;
    if (!inside || !line.starts_with('|')) continue;
    std::istringstream cell(line.substr(0, line.find('|', 1)));
    for (std::string text, name; std::getline(cell, text, '`') && std::getline(cell, name, '`');) {
      names.insert(name);
    }
  }
  return names;
}

}  // namespace tests
