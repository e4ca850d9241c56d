#include "node/process/child_process.h"

#include <fcntl.h>
#include <linux/close_range.h>
#include <poll.h>
#include <spawn.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>

#include "crdt/base/check.h"
#include "node/os/clock.h"
#include "node/process/memory_file.h"

namespace node {
namespace {

constexpr int kCannotExecute = 127;                         // As in a shell.
constexpr std::chrono::milliseconds kChildPollInterval{5};  // Only where pidfd_open() fails.

std::vector<char*> exec_list(std::vector<std::string>& words) {
  std::vector<char*> list;
  list.reserve(words.size() + 1);
  for (std::string& word : words) list.push_back(word.data());
  list.push_back(nullptr);
  return list;
}

// Pairs of a descriptor of the parent and its number in the child.
std::array<std::pair<int, int>, 3> redirections(const ChildStreams& streams) {
  return {{{streams.input, STDIN_FILENO},
           {streams.output, STDOUT_FILENO},
           {streams.error, STDERR_FILENO}}};
}

// Runs between fork and exec. The parent may have threads, so all calls are async-signal-safe.
void prepare_child(const ChildStreams& streams, ChildGroup group, int keep_fd, pid_t parent) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != parent) ::_exit(kCannotExecute);  // The parent died before the line above.
  if (group == ChildGroup::kOwn) ::setpgid(0, 0);
  if (group == ChildGroup::kTerminal) {
    ::setsid();
    ::ioctl(streams.input, TIOCSCTTY, 0);
  }
  ::signal(SIGPIPE, SIG_DFL);
  sigset_t none;
  sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  for (const auto& [from, to] : redirections(streams)) {
    ::dup2(from >= 0 ? from : ::open("/dev/null", O_RDWR), to);
  }
  // Asio's sockets are not close-on-exec. A copy in the child would keep a connection open after
  // the parent closes it.
  ::close_range(STDERR_FILENO + 1, ~0U, CLOSE_RANGE_CLOEXEC);
  if (keep_fd >= 0) ::fcntl(keep_fd, F_SETFD, 0);
}

}  // namespace

crdt::Result<ChildProcess> ChildProcess::start(std::vector<std::string> command,
                                               const ChildStreams& streams, ChildGroup group,
                                               int keep_fd) {
  const std::vector<char*> arguments = exec_list(command);
  const pid_t parent = ::getpid();
  const pid_t child = ::fork();
  if (child < 0) return crdt::Error(std::string("cannot start a process: ") + std::strerror(errno));
  if (child == 0) {
    prepare_child(streams, group, keep_fd, parent);
    ::execv(arguments[0], arguments.data());
    ::_exit(kCannotExecute);
  }
  if (group == ChildGroup::kOwn) ::setpgid(child, child);  // Either process may run first.
  return ChildProcess(child);
}

crdt::Result<ChildProcess> ChildProcess::start(std::vector<std::string> command,
                                               const std::filesystem::path& output, int keep_fd) {
  const int file = ::open(output.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
  if (file < 0) {
    const std::string reason = std::strerror(errno);
    return crdt::Error("cannot write " + output.string() + ": " + reason);
  }
  auto child = start(std::move(command), {-1, file, file}, ChildGroup::kOwn, keep_fd);
  ::close(file);
  return child;
}

crdt::Result<ChildProcess> ChildProcess::spawn(
    const std::string& program, std::vector<std::string> words, const ChildStreams& streams,
    std::optional<std::vector<std::string>> environment) {
  const std::vector<char*> arguments = exec_list(words);
  const std::vector<char*> variables = environment ? exec_list(*environment) : std::vector<char*>();
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  int error = 0;
  for (const auto& [from, to] : redirections(streams)) {
    if (error != 0 || (from == to && to == STDERR_FILENO)) continue;  // It may be closed.
    error = from >= 0 ? ::posix_spawn_file_actions_adddup2(&actions, from, to)
                      : ::posix_spawn_file_actions_addopen(&actions, to, "/dev/null", O_RDWR, 0);
  }
  if (error == 0) error = ::posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
  pid_t child = -1;
  if (error == 0) {
    error = ::posix_spawn(&child, program.c_str(), &actions, nullptr, arguments.data(),
                          environment ? variables.data() : environ);
  }
  ::posix_spawn_file_actions_destroy(&actions);
  if (error != 0) return crdt::Error(std::strerror(error));
  return ChildProcess(child);
}

crdt::Result<std::pair<ChildProcess, int>> ChildProcess::spawn_piped(
    const std::string& program, std::vector<std::string> words, std::string_view input, int errors,
    std::optional<std::vector<std::string>> environment) {
  MemoryFile file;
  file.append(input);
  if (file.error() != 0) return crdt::Error(std::strerror(file.error()));
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return crdt::Error(std::strerror(errno));
  auto child = spawn(program, std::move(words), {file.descriptor(), ends[1], errors},
                     std::move(environment));
  ::close(ends[1]);
  if (child) return std::pair(*std::move(child), ends[0]);
  ::close(ends[0]);
  return child.error();
}

ChildProcess::ChildProcess(ChildProcess&& other) noexcept
    : pid_(std::exchange(other.pid_, -1)), status_(std::exchange(other.status_, std::nullopt)) {}

ChildProcess& ChildProcess::operator=(ChildProcess&& other) noexcept {
  std::swap(pid_, other.pid_);
  std::swap(status_, other.status_);
  return *this;
}

bool ChildProcess::running() {
  if (pid_ < 0 || status_) return false;
  int status = 0;
  if (::waitpid(pid_, &status, WNOHANG) != pid_) return true;
  status_ = status;
  return false;
}

void ChildProcess::signal(int number) {
  if (running()) ::kill(pid_, number);
}

void ChildProcess::wait() {
  if (pid_ < 0 || status_) return;
  int status = 0;
  while (::waitpid(pid_, &status, 0) < 0 && errno == EINTR) continue;
  status_ = status;
}

bool ChildProcess::wait(std::chrono::milliseconds timeout) {
  if (!running()) return true;
  const auto deadline = read_clock().steady + timeout;
  // Readable once the child has ended. The C library's header for this call is not usable from C++.
  pollfd ended{static_cast<int>(::syscall(SYS_pidfd_open, pid_, 0)), POLLIN, 0};
  while (running()) {
    auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - read_clock().steady);
    if (left.count() <= 0) break;
    if (ended.fd < 0) left = std::min(left, kChildPollInterval);
    ::poll(&ended, 1, static_cast<int>(left.count()));
  }
  if (ended.fd >= 0) ::close(ended.fd);
  return status_.has_value();
}

bool ChildProcess::stop(std::chrono::milliseconds timeout) {
  signal(SIGTERM);
  if (wait(timeout)) return true;
  kill();
  return false;
}

void ChildProcess::kill() {
  signal(SIGKILL);
  wait();
}

int ChildProcess::exit_code() const {
  CHECK(status_.has_value());
  return WIFSIGNALED(*status_) ? -WTERMSIG(*status_) : WEXITSTATUS(*status_);
}

std::string ChildProcess::ending() const {
  if (!status_) return {};
  const int code = exit_code();
  return code < 0 ? "signal " + std::to_string(-code) : "exit code " + std::to_string(code);
}

}  // namespace node
