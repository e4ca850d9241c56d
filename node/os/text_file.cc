#include "node/os/text_file.h"

#include <fcntl.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <utility>

namespace node {
namespace {

crdt::Error failed(const char* what, const std::string& path) {
  return crdt::Error(std::string("cannot ") + what + " " + path + ": " + std::strerror(errno));
}

std::string user_name() {
  const passwd* user = ::getpwuid(::geteuid());
  return user != nullptr ? user->pw_name : std::to_string(::geteuid());
}

}  // namespace

bool write_to_descriptor(int descriptor, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t count = ::write(descriptor, bytes.data(), bytes.size());
    if (count < 0 && errno != EINTR) return false;
    if (count > 0) bytes.remove_prefix(count);
  }
  return true;
}

crdt::Result<TextFile> read_text_file(const std::string& path) {
  // Without O_NONBLOCK, opening a FIFO would block until it has a writer.
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC);
  if (descriptor < 0) {
    const bool forbidden = errno == EACCES;
    crdt::Error error = failed("read", path);
    if (forbidden) error.message += " for user " + user_name();
    return error;
  }
  TextFile file;
  struct stat info{};
  if (::fstat(descriptor, &info) == 0) file.world_readable = (info.st_mode & S_IROTH) != 0;
  if (!S_ISREG(info.st_mode)) {
    ::close(descriptor);
    return crdt::Error("cannot read " + path + ": it is not a regular file");
  }
  std::array<char, 4096> buffer{};
  ssize_t count = 0;
  do {
    count = ::read(descriptor, buffer.data(), buffer.size());
    if (count > 0) file.text.append(buffer.data(), static_cast<std::size_t>(count));
  } while (file.text.size() <= kTextFileBytesMax && (count > 0 || (count < 0 && errno == EINTR)));
  const int error = errno;
  ::close(descriptor);
  errno = error;
  if (count < 0) return failed("read", path);
  if (file.text.size() > kTextFileBytesMax)
    return crdt::Error(path + " is too large; the limit is 1 MiB");
  return file;
}

crdt::Result<void> write_new_file(const std::string& path, std::string_view text) {
  const int descriptor = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (descriptor < 0) return failed("write", path);
  const bool written = write_to_descriptor(descriptor, text) && ::fsync(descriptor) == 0;
  const int error = errno;
  ::close(descriptor);
  if (written) return {};
  ::unlink(path.c_str());
  errno = error;
  return failed("write", path);
}

crdt::Result<void> replace_file(const std::string& path, std::string_view text) {
  const std::string unfinished = path + ".new";
  if (::unlink(unfinished.c_str()) != 0 && errno != ENOENT) return failed("replace", unfinished);
  const auto written = write_new_file(unfinished, text);
  if (!written) return written;
  if (std::rename(unfinished.c_str(), path.c_str()) == 0) return {};
  const crdt::Error error = failed("replace", path);
  ::unlink(unfinished.c_str());
  return error;
}

}  // namespace node
