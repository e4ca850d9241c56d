// Reads a spool directory back.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "node/os/text_file.h"

namespace tests {

// The contents of each file, in name order.
inline std::vector<std::string> spool_files(const std::filesystem::path& dir) {
  std::error_code missing;
  const std::filesystem::directory_iterator files(dir, missing);
  std::vector<std::string> texts;
  for (const auto& path : std::set<std::filesystem::path>(begin(files), end(files))) {
    texts.push_back(node::read_text_file(path).value().text);
  }
  return texts;
}

}  // namespace tests
