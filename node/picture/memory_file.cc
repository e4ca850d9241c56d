#include "node/picture/memory_file.h"

#include <sys/mman.h>
#include <unistd.h>

#include <cerrno>

namespace node {

bool write_to_descriptor(int descriptor, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t count = ::write(descriptor, bytes.data(), bytes.size());
    if (count < 0 && errno != EINTR) return false;
    if (count > 0) bytes.remove_prefix(count);
  }
  return true;
}

MemoryFile::MemoryFile()
    : descriptor_(::memfd_create("picture", MFD_CLOEXEC)), error_(descriptor_ < 0 ? errno : 0) {}

MemoryFile::~MemoryFile() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

void MemoryFile::append(std::string_view bytes) {
  if (error_ == 0 && !write_to_descriptor(descriptor_, bytes)) error_ = errno;
}

}  // namespace node
