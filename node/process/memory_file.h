// An unnamed file in memory, for passing bytes to another process or back.
#pragma once

#include <string>
#include <string_view>

namespace node {

class MemoryFile {
 public:
  MemoryFile();
  ~MemoryFile();

  MemoryFile(const MemoryFile&) = delete;
  MemoryFile& operator=(const MemoryFile&) = delete;

  // Another process that is given descriptor() then reads from the beginning.
  void append(std::string_view bytes);
  [[nodiscard]] std::string read() const;

  [[nodiscard]] int descriptor() const { return descriptor_; }
  // The errno of the first operation that failed, or 0.
  [[nodiscard]] int error() const { return error_; }

 private:
  const int descriptor_;
  int error_;
};

}  // namespace node
