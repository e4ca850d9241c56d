#include "node/picture/worker_process.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <boost/asio/post.hpp>
#include <boost/asio/read.hpp>
#include <cerrno>
#include <csignal>
#include <system_error>
#include <utility>

#include "crdt/base/check.h"
#include "node/picture/worker.h"

namespace node {
namespace {

constexpr std::size_t kWorkerHeaderBytes = 1 + slack::kFingerprintBytes;
constexpr std::size_t kWorkerOutputBytesMax = kWorkerHeaderBytes + slack::kPictureBytesMax;
constexpr std::size_t kWorkerReasonBytesMax = 300;

// Returns an errno, or 0. Unlike fork(), posix_spawn() does not copy the peer's page tables.
int spawn_worker(const std::string& program, int input, int output, pid_t& pid) {
  std::string name = "muster";
  std::string argument(kPictureWorkerArgument);
  // Address space that jemalloc retains would count towards the worker's memory limit.
  std::string allocator = "MALLOC_CONF=retain:false";
  const std::array<char*, 3> arguments = {name.data(), argument.data(), nullptr};
  const std::array<char*, 2> environment = {allocator.data(), nullptr};

  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  int error = ::posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO);
  if (error == 0) error = ::posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
  if (error == 0) {
    error = ::posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
  }
  if (error == 0) error = ::posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
  if (error == 0) {
    error = ::posix_spawn(&pid, program.c_str(), &actions, nullptr, arguments.data(),
                          environment.data());
  }
  ::posix_spawn_file_actions_destroy(&actions);
  return error;
}

slack::PictureOutcome parse_worker_output(const std::string& output) {
  if (output.starts_with(kWorkerError) && output.size() > 1) {
    return {.error = output.substr(1, kWorkerReasonBytesMax)};
  }
  if (!output.starts_with(kWorkerPicture) || output.size() <= kWorkerHeaderBytes ||
      output.size() > kWorkerOutputBytesMax) {
    return {.error = "the picture converter returned an invalid result"};
  }
  return {{output.substr(kWorkerHeaderBytes), output.substr(1, slack::kFingerprintBytes)}};
}

}  // namespace

WorkerProcess::WorkerProcess(boost::asio::io_context& io, std::string program,
                             std::chrono::milliseconds timeout)
    : program_(std::move(program)),
      timeout_(timeout),
      timer_(io.get_executor()),
      pipe_(io.get_executor()) {}

WorkerProcess::~WorkerProcess() {
  if (pid_ > 0) reap();
}

void WorkerProcess::convert(const MemoryFile& file, OnOutcome on_outcome) {
  CHECK(!busy());
  on_outcome_ = std::move(on_outcome);
  if (const int error = file.error() != 0 ? file.error() : start(file.descriptor())) {
    return boost::asio::post(timer_.get_executor(), [this, error] {
      const std::string reason = std::generic_category().message(error);
      std::exchange(on_outcome_, nullptr)(
          {.error = "cannot start the picture converter: " + reason, .temporary = true});
    });
  }
  timed_out_ = false;
  timer_.expires_after(timeout_);
  timer_.async_wait([this, pid = pid_](boost::system::error_code error) {
    if (error || pid != pid_) return;
    timed_out_ = true;
    ::kill(pid_, SIGKILL);
  });
  output_.clear();
  // The pipe closes when the worker exits, so reap() does not have to wait.
  boost::asio::async_read(pipe_, boost::asio::dynamic_buffer(output_, kWorkerOutputBytesMax + 1),
                          [this](boost::system::error_code, std::size_t) {
                            timer_.cancel();
                            pipe_.close();
                            std::exchange(on_outcome_, nullptr)(outcome_of(reap()));
                          });
}

int WorkerProcess::start(int input) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return errno;
  pipe_.assign(ends[0]);
  const int error = spawn_worker(program_, input, ends[1], pid_);
  ::close(ends[1]);
  if (error != 0) pipe_.close();
  return error;
}

int WorkerProcess::reap() {
  const pid_t pid = std::exchange(pid_, -1);
  CHECK(pid > 0);
  ::kill(pid, SIGKILL);  // Does not change the status of a process that is already exiting.
  int status = 0;
  while (::waitpid(pid, &status, 0) < 0 && errno == EINTR) continue;
  return status;
}

slack::PictureOutcome WorkerProcess::outcome_of(int status) const {
  if (status == 0 || output_.size() > kWorkerOutputBytesMax) return parse_worker_output(output_);
  const int signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
  if (timed_out_ || signal == SIGXCPU) {
    // A worker that has CPU time left was slowed down by a busy machine.
    return {.error = "the picture takes too long to convert", .temporary = timed_out_};
  }
  if (signal == SIGSEGV || signal == SIGABRT || signal == SIGBUS || signal == SIGFPE) {
    return {.error = "the picture converter crashed; the file is probably damaged"};
  }
  const std::string cause = signal != 0 ? "signal " + std::to_string(signal)
                                        : "exit code " + std::to_string(WEXITSTATUS(status));
  return {.error = "the picture converter stopped with " + cause, .temporary = true};
}

}  // namespace node
