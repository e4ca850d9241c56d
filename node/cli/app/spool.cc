#include "node/cli/app/spool.h"

#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "crdt/base/check.h"

#include "node/os/named_file.h"

namespace node::cli {
namespace {

crdt::Error spool_write_error(const std::string& folder, int code) {
  return crdt::Error("cannot write a temporary file in " + folder + ": " + std::strerror(code) +
                     "; set TMPDIR to another folder");
}

}  // namespace

crdt::Result<Spool> Spool::create() {
  const std::string folder = temporary_dir();
  std::string path = folder + "/muster-XXXXXX";
  const int descriptor = ::mkstemp(path.data());
  if (descriptor < 0) return spool_write_error(folder, errno);
  ::unlink(path.c_str());
  std::FILE* file = ::fdopen(descriptor, "w+");
  CHECK(file != nullptr);
  return Spool(file, folder);
}

crdt::Result<void> Spool::write(std::string_view record) {
  const std::size_t size = record.size();
  if (size > kRecordBytesMax) return spool_write_error(folder_, EFBIG);
  if (std::fwrite(&size, sizeof size, 1, file_.get()) == 1 &&
      std::fwrite(record.data(), 1, size, file_.get()) == size && std::fflush(file_.get()) == 0) {
    return {};
  }
  return spool_write_error(folder_, errno);
}

crdt::Result<std::string> Spool::read() {
  std::size_t size = 0;
  if (std::fread(&size, sizeof size, 1, file_.get()) == 1 && size <= kRecordBytesMax) {
    std::string record(size, 0);
    if (std::fread(record.data(), 1, size, file_.get()) == size) {
      return {boost::system::in_place_value, std::move(record)};
    }
  }
  return crdt::Error("cannot read a temporary file in " + folder_);
}

}  // namespace node::cli
