// The files that a configuration was read from, as they were at that time.
#pragma once

#include <map>
#include <set>
#include <string>

#include "crdt/base/result.h"
#include "node/os/text_file.h"

namespace node {

class ConfigInputs {
 public:
  // Reads a file, and remembers its contents or why it could not be read. Later calls return that.
  [[nodiscard]] crdt::Result<TextFile> read(const std::string& path);
  // Whether the file did not exist when it was first read.
  [[nodiscard]] bool is_missing(const std::string& path);

  // The environment variables that the configuration names, and that this process lacks.
  void note_unset(const std::string& variable) { unset_.insert(variable); }
  [[nodiscard]] const std::set<std::string>& unset() const { return unset_; }

  // Whether reading the files again, through any symbolic links, gives another result.
  [[nodiscard]] bool changed() const;

  bool operator==(const ConfigInputs&) const = default;

 private:
  std::map<std::string, std::string> results_;  // By path.
  std::set<std::string> missing_;
  std::set<std::string> world_readable_;
  std::set<std::string> unset_;
};

}  // namespace node
