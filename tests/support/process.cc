#include "tests/support/process.h"

#include <fcntl.h>
#include <poll.h>
#include <pty.h>
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <thread>

#include "crdt/base/check.h"

namespace tests {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kPollInterval{5};  // For conditions that raise no event.

// A command that names no peer must not find a real one on this machine.
[[maybe_unused]] const int kNoDefaultPeer = ::setenv("MUSTER_CONFIG", "/dev/null/config.json", 1);
// A peer that survived a bug could let its test pass.
[[maybe_unused]] const int kPeersStopOnBug = ::setenv("MUSTER_STOP_ON_BUG", "1", 1);

int left_ms(Clock::time_point deadline) {
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - Clock::now());
  return static_cast<int>(std::max<std::int64_t>(0, left.count()));
}

}  // namespace

Process::Process(const std::vector<std::string>& command, Input input) {
  node::ChildStreams streams;
  if (input == Input::kPipe) {
    int to[2] = {-1, -1};
    int from[2] = {-1, -1};
    CHECK(::pipe2(to, O_CLOEXEC) == 0 && ::pipe2(from, O_CLOEXEC) == 0);
    streams = {to[0], from[1], from[1]};
    in_ = to[1];
    out_ = from[0];
  } else {
    int terminal = -1;
    CHECK(::openpty(&in_, &terminal, nullptr, nullptr, nullptr) == 0);
    ::fcntl(in_, F_SETFD, FD_CLOEXEC);
    streams = {terminal, terminal, terminal};
    out_ = in_;
  }
  const auto group =
      input == Input::kPipe ? node::ChildGroup::kParent : node::ChildGroup::kTerminal;
  child_ = node::ChildProcess::start(command, streams, group).value();
  ::close(streams.input);
  if (streams.output != streams.input) ::close(streams.output);
}

Process::~Process() {
  child_->kill();
  if (in_ >= 0 && in_ != out_) ::close(in_);
  if (out_ >= 0) ::close(out_);
}

void Process::type(std::string_view text) {
  ::signal(SIGPIPE, SIG_IGN);  // Tests detect an early exit from the child's output.
  while (!text.empty()) {
    const ssize_t count = ::write(in_, text.data(), text.size());
    if (count <= 0) return;
    text.remove_prefix(static_cast<std::size_t>(count));
  }
}

void Process::end_input() {
  CHECK(in_ != out_);
  ::close(in_);
  in_ = -1;
}

Process::Reading Process::read_more(Clock::time_point deadline) {
  pollfd entry{out_, POLLIN, 0};
  if (::poll(&entry, 1, left_ms(deadline)) <= 0) return Reading::kLate;
  char bytes[4096];
  const ssize_t count = ::read(out_, bytes, sizeof bytes);
  if (count <= 0) return Reading::kEnd;  // A closed terminal reports EIO.
  output_.append(bytes, static_cast<std::size_t>(count));
  return Reading::kMore;
}

bool Process::read_until(std::string_view text) {
  const auto deadline = Clock::now() + kPatience;
  while (!output_.contains(text)) {
    if (read_more(deadline) != Reading::kMore) return false;
  }
  return true;
}

int Process::finish(std::chrono::seconds patience) {
  const auto deadline = Clock::now() + patience;
  while (read_more(deadline) == Reading::kMore) continue;
  return child_->wait(std::chrono::milliseconds(left_ms(deadline))) ? child_->exit_code() : kStuck;
}

TemporaryFolder::TemporaryFolder() {
  std::string path = (std::filesystem::temp_directory_path() / "muster-test-XXXXXX").string();
  CHECK(::mkdtemp(path.data()) != nullptr);
  path_ = path;
}

TemporaryFolder::~TemporaryFolder() {
  if (kept_) return;
  std::error_code ignored;
  std::filesystem::remove_all(path_, ignored);
}

std::vector<pid_t> processes_with(std::string_view text) {
  std::vector<pid_t> found;
  for (const auto& entry : std::filesystem::directory_iterator("/proc")) {
    const std::string name = entry.path().filename().string();
    if (!std::all_of(name.begin(), name.end(), [](unsigned char c) { return std::isdigit(c); })) {
      continue;
    }
    std::ifstream file(entry.path() / "cmdline", std::ios::binary);
    const std::string line(std::istreambuf_iterator<char>(file), {});
    if (line.contains(text)) found.push_back(std::atoi(name.c_str()));
  }
  return found;
}

bool await_no_process_with(std::string_view text) {
  const auto deadline = Clock::now() + Process::kPatience;
  while (!processes_with(text).empty()) {
    if (Clock::now() >= deadline) return false;
    std::this_thread::sleep_for(kPollInterval);
  }
  return true;
}

}  // namespace tests
