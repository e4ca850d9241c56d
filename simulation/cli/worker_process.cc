#include "simulation/cli/worker_process.h"

#include <fcntl.h>
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <utility>

#include "crdt/base/check.h"
#include "simulation/disk/run_folder.h"

namespace simulation {
namespace {

constexpr std::size_t kStderrTailMax = 4'000;

void close_fd(int& fd) {
  if (fd >= 0) ::close(fd);
  fd = -1;
}

bool write_all(int fd, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t count = ::write(fd, bytes.data(), bytes.size());
    if (count <= 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(count));
  }
  return true;
}

}  // namespace

void WorkerProcess::start() {
  std::array<int, 2> in{}, out{};
  CHECK(::pipe2(in.data(), O_CLOEXEC) == 0 && ::pipe2(out.data(), O_CLOEXEC) == 0);
  CHECK(errors_.emplace().error() == 0);
  auto child = node::ChildProcess::spawn(program_, {program_, "--worker"},
                                         {in[0], out[1], errors_->descriptor()});
  CHECK(child.has_value());
  child_ = *std::move(child);
  ::close(in[0]);
  ::close(out[1]);
  to_ = in[1];
  from_ = out[0];
  received_.clear();
}

void WorkerProcess::stop() {
  close_fd(to_);
  close_fd(from_);
  if (!child_) return;
  const pid_t pid = child_->pid();
  child_.reset();
  RunFolder::remove(pid);
}

void WorkerProcess::ask(const std::string& line) {
  ::signal(SIGPIPE, SIG_IGN);  // answer() detects a dead child.
  if (!child_) start();
  static_cast<void>(write_all(to_, line + "\n"));
}

std::string WorkerProcess::stderr_tail() {
  std::string words = errors_.value().read();
  words.erase(0, words.size() - std::min(words.size(), kStderrTailMax));
  while (!words.empty() && words.back() == '\n') words.pop_back();
  return words.empty() ? "the process died without a word" : words;
}

crdt::Result<std::string> WorkerProcess::answer() {
  std::array<char, 65'536> buffer;
  std::size_t end = received_.find('\n');
  while (end == std::string::npos) {
    const ssize_t count = ::read(from_, buffer.data(), buffer.size());
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) {
      const crdt::Error died(stderr_tail());
      stop();
      return died;
    }
    received_.append(buffer.data(), static_cast<std::size_t>(count));
    end = received_.find('\n');
  }
  std::string line = received_.substr(0, end);
  received_.erase(0, end + 1);
  return line;
}

}  // namespace simulation
