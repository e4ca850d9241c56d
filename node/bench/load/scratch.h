// A temporary folder for a benchmark's peers, named "muster-bench-<pid>-XXXXXX".
//
// The destructor deletes the folder. Creating one also deletes the folders of processes that no
// longer exist.
#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include "crdt/base/result.h"

namespace node::bench {

class ScratchFolder {
 public:
  // Creates the folder in `base`, or in the temporary directory if `base` is empty. With `keep`, it
  // is never deleted. Fails on a filesystem in memory, where writes are not durable.
  [[nodiscard]] static crdt::Result<std::unique_ptr<ScratchFolder>> make(const std::string& base,
                                                                         bool keep);
  // Like make(), but accepts a filesystem in memory.
  [[nodiscard]] static crdt::Result<std::unique_ptr<ScratchFolder>> make_anywhere(
      const std::string& base, bool keep);
  ~ScratchFolder();
  ScratchFolder(const ScratchFolder&) = delete;
  ScratchFolder& operator=(const ScratchFolder&) = delete;

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }

 private:
  ScratchFolder(std::filesystem::path path, bool keep) : path_(std::move(path)), keep_(keep) {}

  std::filesystem::path path_;
  bool keep_;
};

}  // namespace node::bench
