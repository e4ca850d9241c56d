// The files that a configuration was read from, as they were at that time.
#pragma once

#include <map>
#include <string>

#include "crdt/base/result.h"
#include "node/os/text_file.h"

namespace node {

class ConfigInputs {
 public:
  // Reads a file, and remembers its contents or why it could not be read.
  [[nodiscard]] crdt::Result<TextFile> read(const std::string& path);

  // Whether reading the files again, through any symbolic links, gives another result.
  [[nodiscard]] bool changed() const;

  bool operator==(const ConfigInputs&) const = default;

 private:
  std::map<std::string, std::string> results_;  // By path.
};

}  // namespace node
