// A sequence of records in an unnamed temporary file. It keeps pictures out of memory and remains
// usable after the process drops its privileges. A forked child can write records for its parent.
#pragma once

#include <cstdio>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "crdt/base/result.h"

namespace node::cli {

class Spool {
 public:
  static constexpr std::size_t kRecordBytesMax = 256 << 20;

  // Uses TMPDIR, or else /var/tmp, because /tmp is often held in memory.
  [[nodiscard]] static crdt::Result<Spool> create();

  // Write all records, call rewind(), then read them in order.
  [[nodiscard]] crdt::Result<void> write(std::string_view record);
  void rewind() { std::rewind(file_.get()); }
  [[nodiscard]] crdt::Result<std::string> read();

 private:
  Spool(std::FILE* file, std::string folder)
      : file_(file, std::fclose), folder_(std::move(folder)) {}

  std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_;
  std::string folder_;
};

}  // namespace node::cli
