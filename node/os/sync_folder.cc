#include "node/os/sync_folder.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>

namespace node {

int sync_folder(const std::filesystem::path& folder) {
  const int descriptor = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (descriptor < 0) return errno;
  const int code = ::fsync(descriptor) == 0 ? 0 : errno;
  ::close(descriptor);
  return code == EINVAL ? 0 : code;  // Some file systems do not sync directories.
}

int publish_file(const std::string& unfinished, const std::string& path) {
  if (::link(unfinished.c_str(), path.c_str()) != 0) return errno;
  if (::unlink(unfinished.c_str()) != 0) return errno;
  return sync_folder(std::filesystem::absolute(path).parent_path());
}

}  // namespace node
