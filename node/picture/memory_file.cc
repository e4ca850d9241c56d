#include "node/picture/memory_file.h"

#include <sys/mman.h>
#include <unistd.h>

#include <cerrno>

#include "node/os/text_file.h"

namespace node {

MemoryFile::MemoryFile()
    : descriptor_(::memfd_create("picture", MFD_CLOEXEC)), error_(descriptor_ < 0 ? errno : 0) {}

MemoryFile::~MemoryFile() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

void MemoryFile::append(std::string_view bytes) {
  if (error_ == 0 && !write_to_descriptor(descriptor_, bytes)) error_ = errno;
}

}  // namespace node
