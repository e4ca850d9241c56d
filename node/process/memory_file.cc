#include "node/process/memory_file.h"

#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>

#include "node/os/text_file.h"

namespace node {

MemoryFile::MemoryFile()
    : descriptor_(::memfd_create("muster", MFD_CLOEXEC)), error_(descriptor_ < 0 ? errno : 0) {}

MemoryFile::~MemoryFile() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

void MemoryFile::append(std::string_view bytes) {
  ::lseek(descriptor_, 0, SEEK_END);
  if (error_ == 0 && !write_to_descriptor(descriptor_, bytes)) error_ = errno;
  ::lseek(descriptor_, 0, SEEK_SET);
}

std::string MemoryFile::read() const {
  struct stat file{};
  ::fstat(descriptor_, &file);
  std::string text(static_cast<std::size_t>(file.st_size), '\0');
  const ssize_t count = ::pread(descriptor_, text.data(), text.size(), 0);
  text.resize(count < 0 ? 0 : static_cast<std::size_t>(count));
  return text;
}

}  // namespace node
