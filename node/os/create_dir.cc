#include "node/os/create_dir.h"

#include <sys/stat.h>

#include <cerrno>
#include <filesystem>
#include <system_error>

namespace node {

int create_dir(const std::string& dir) {
  std::filesystem::path path = dir;
  if (!path.has_filename()) path = path.parent_path();  // It ends with a slash.
  const std::filesystem::path parent = path.parent_path();
  std::error_code error;
  if (!parent.empty()) std::filesystem::create_directories(parent, error);
  if (error) return error.value();
  return ::mkdir(path.c_str(), 0700) == 0 || errno == EEXIST ? 0 : errno;
}

}  // namespace node
