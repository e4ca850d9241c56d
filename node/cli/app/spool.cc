#include "node/cli/app/spool.h"

#include <cerrno>

#include "node/os/named_file.h"

namespace node::cli {

crdt::Result<Spool> Spool::create() {
  auto file = create_temporary_file();
  if (!file) return file.error();
  return Spool(std::move(*file));
}

crdt::Result<void> Spool::write(std::string_view record) {
  const std::size_t size = record.size();
  if (size > kRecordBytesMax) return temporary_file_error(EFBIG);
  file_->write(reinterpret_cast<const char*>(&size), sizeof size);
  if (!(*file_ << record).flush()) return temporary_file_error(errno);
  return {};
}

crdt::Result<std::string> Spool::read() {
  std::size_t size = 0;
  if (file_->read(reinterpret_cast<char*>(&size), sizeof size) && size <= kRecordBytesMax) {
    std::string record(size, 0);
    if (file_->read(record.data(), std::ssize(record))) {
      return record;
    }
  }
  return crdt::Error("cannot read a temporary file");
}

}  // namespace node::cli
