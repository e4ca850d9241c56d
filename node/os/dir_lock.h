// An exclusive lock on a directory. The kernel releases it if the process dies.
#pragma once

#include <string>
#include <utility>

#include "crdt/base/result.h"

namespace node {

class DirLock {
 public:
  // Creates the directory (mode 0700), its parents and the file "lock" in it if they are missing.
  [[nodiscard]] static crdt::Result<DirLock> acquire(const std::string& dir);

  DirLock(DirLock&& other) noexcept;
  DirLock& operator=(DirLock&& other) noexcept;
  ~DirLock();

 private:
  explicit DirLock(int descriptor) : descriptor_(descriptor) {}

  int descriptor_ = -1;
};

}  // namespace node
