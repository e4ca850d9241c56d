#include "node/os/new_file.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <thread>

#include "node/os/disk_full.h"
#include "node/os/privileges.h"
#include "node/os/sync_folder.h"
#include "node/os/text_file.h"

namespace node {
namespace {

using namespace std::chrono_literals;

// Bytes between syncs. Small, so that a peer's fsync on the same disk never waits long.
constexpr std::uint64_t kSyncEvery = 4 << 20;

constexpr std::chrono::milliseconds kLockPollInterval{10};
constexpr std::chrono::seconds kLockWaitMax{2};

// Returns 0 if `path` still names the open file, or else an errno. A retry of the command may have
// replaced it.
int check_same_file(const std::string& path, int descriptor) {
  struct stat there{};
  struct stat same{};
  if (::lstat(path.c_str(), &there) != 0 || ::fstat(descriptor, &same) != 0) return errno;
  return there.st_ino == same.st_ino && there.st_dev == same.st_dev ? 0 : EEXIST;
}

int remove_if_same(const std::string& path, int descriptor) {
  if (const int code = check_same_file(path, descriptor)) return code;
  return ::unlink(path.c_str()) == 0 ? 0 : errno;
}

// Whether another process is writing the file. Waits briefly, because the helper of a killed writer
// holds the lock until it has removed the file.
bool is_locked_by_writer(int file) {
  for (auto waited = 0ms; waited < kLockWaitMax; waited += kLockPollInterval) {
    if (::flock(file, LOCK_EX | LOCK_NB) == 0) return false;
    if (errno != EWOULDBLOCK) return false;  // The file system does not support locks.
    std::this_thread::sleep_for(kLockPollInterval);
  }
  return true;
}

// Removes the file of an earlier attempt. Returns 0 or an errno.
int remove_leftover(const std::string& unfinished) {
  const int left = ::open(unfinished.c_str(), O_RDWR | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  if (left < 0) return ::unlink(unfinished.c_str()) == 0 || errno == ENOENT ? 0 : errno;
  const int code = is_locked_by_writer(left) ? EBUSY : remove_if_same(unfinished, left);
  ::close(left);
  return code == ENOENT ? 0 : code;
}

}  // namespace

NewFile::~NewFile() {
  if (descriptor_ >= 0) ::close(descriptor_);
  if (helper_ <= 0) return;
  // close() alone is not enough, because a later child process may have inherited the socket.
  ::shutdown(socket_, SHUT_RDWR);
  ::close(socket_);
  ::waitpid(helper_, nullptr, 0);
}

crdt::Error NewFile::failed(const char* doing) const {
  const int code = errno;
  std::string what = std::string("cannot ") + doing + " " + path_ + ": " + std::strerror(code);
  if (is_disk_full(code)) {
    what += "; the partial file was removed. Free some space or choose another path";
  }
  return crdt::Error(what);
}

crdt::Result<void> NewFile::open(const std::string& path) {
  path_ = path;
  unfinished_ = path + ".unfinished";
  {
    const ScopedOwnerPrivileges privileges(path);
    if (path_exists(path)) {
      return crdt::Error(path + " already exists; choose another name");
    }
    if (const int code = remove_leftover(unfinished_)) {
      errno = code;
      return failed("replace the unfinished copy of");
    }
    descriptor_ = ::open(unfinished_.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (descriptor_ < 0) return failed("make");
    static_cast<void>(::flock(descriptor_, LOCK_EX | LOCK_NB));  // The helper inherits the lock.
  }
  return start_helper() ? crdt::Result<void>() : failed("make");
}

bool NewFile::start_helper() {
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) return false;
  socket_ = ends[0];
  helper_ = ::fork();
  if (helper_ == 0) {
    ::close(socket_);
    run_helper(ends[1]);
  }
  ::close(ends[1]);
  int code = ECHILD;
  if (helper_ > 0) static_cast<void>(::recv(socket_, &code, sizeof code, MSG_WAITALL));
  errno = code;
  return code == 0;
}

// The main loop of the privileged helper. It accepts only a Command, so a compromised caller cannot
// make it touch another path.
void NewFile::run_helper(int commands) const noexcept {
  sigset_t all{};
  ::sigfillset(&all);
  ::sigprocmask(SIG_SETMASK, &all, nullptr);  // The helper must survive Ctrl-C to clean up.
  int code = 0;
  try {
    become_owner_of(path_);
  } catch (const std::exception&) {
    code = EPERM;
  }
  Command command{};
  while (::write(commands, &code, sizeof code) == sizeof code && code != EPERM &&
         ::read(commands, &command, sizeof command) == sizeof command) {
    if (command == Command::kRemove) {
      code = remove_if_same(path_, descriptor_);
    } else {
      code = check_same_file(unfinished_, descriptor_);
      if (code == 0) code = publish_file(unfinished_, path_);
    }
  }
  remove_if_same(unfinished_, descriptor_);
  ::_exit(0);
}

int NewFile::send_to_helper(Command command) const {
  int code = 0;
  const bool answered = ::send(socket_, &command, sizeof command, MSG_NOSIGNAL) == sizeof command &&
                        ::recv(socket_, &code, sizeof code, MSG_WAITALL) == sizeof code;
  return answered ? code : ECHILD;
}

crdt::Result<void> NewFile::write(std::string_view bytes) {
  if (!write_to_descriptor(descriptor_, bytes)) return failed("write");
  unsynced_ += bytes.size();
  if (unsynced_ < kSyncEvery) return {};
  unsynced_ = 0;
  return ::fdatasync(descriptor_) == 0 ? crdt::Result<void>() : failed("write");
}

crdt::Result<void> NewFile::finish() {
  if (::fsync(descriptor_) != 0) return failed("write");
  if (const int code = send_to_helper(Command::kPublish)) {
    errno = code;
    return failed("make");
  }
  return {};
}

void NewFile::unpublish() { static_cast<void>(send_to_helper(Command::kRemove)); }

bool path_exists(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::exists(std::filesystem::symlink_status(path, ignored));
}

}  // namespace node
