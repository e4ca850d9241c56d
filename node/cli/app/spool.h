// A sequence of records in an unnamed temporary file. It keeps pictures out of memory and remains
// usable after the process drops its privileges. A forked child can write records for its parent.
#pragma once

#include <fstream>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "crdt/base/result.h"

namespace node::cli {

class Spool {
 public:
  static constexpr std::size_t kRecordBytesMax = 256 << 20;

  [[nodiscard]] static crdt::Result<Spool> create();

  // Write all records, call rewind(), then read them in order.
  [[nodiscard]] crdt::Result<void> write(std::string_view record);
  void rewind() {
    file_->clear();
    file_->seekg(0);
  }
  [[nodiscard]] crdt::Result<std::string> read();

 private:
  explicit Spool(std::unique_ptr<std::fstream> file) : file_(std::move(file)) {}

  std::unique_ptr<std::fstream> file_;
};

}  // namespace node::cli
