// An unnamed file in memory. It keeps a download off the peer's heap and passes it to the worker
// without a copy.
#pragma once

#include <string_view>

namespace node {

class MemoryFile {
 public:
  MemoryFile();
  ~MemoryFile();

  MemoryFile(const MemoryFile&) = delete;
  MemoryFile& operator=(const MemoryFile&) = delete;

  void append(std::string_view bytes);

  [[nodiscard]] int descriptor() const { return descriptor_; }
  // The errno of the first operation that failed, or 0.
  [[nodiscard]] int error() const { return error_; }

 private:
  const int descriptor_;
  int error_;
};

}  // namespace node
