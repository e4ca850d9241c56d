#include "node/picture/worker_process.h"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <boost/asio/post.hpp>
#include <boost/asio/read.hpp>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>
#include <vector>

#include "crdt/base/check.h"
#include "node/picture/worker.h"

namespace node {
namespace {

constexpr std::size_t kWorkerHeaderBytes = 1 + slack::kFingerprintBytes;
constexpr std::size_t kWorkerOutputBytesMax = kWorkerHeaderBytes + slack::kPictureBytesMax;
constexpr std::size_t kWorkerReasonBytesMax = 300;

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

void WorkerProcess::convert(const MemoryFile& file, OnOutcome on_outcome) {
  CHECK(!busy());
  on_outcome_ = std::move(on_outcome);
  if (const auto started = start(file); !started) {
    return boost::asio::post(timer_.get_executor(), [this, reason = started.error().message] {
      std::exchange(on_outcome_, nullptr)(
          {.error = "cannot start the picture converter: " + reason, .temporary = true});
    });
  }
  timed_out_ = false;
  timer_.expires_after(timeout_);
  timer_.async_wait([this, pid = process_->pid()](boost::system::error_code error) {
    if (error || !process_ || process_->pid() != pid) return;
    timed_out_ = true;
    process_->signal(SIGKILL);
  });
  output_.clear();
  // The pipe closes when the worker exits, so collect() does not have to wait.
  boost::asio::async_read(pipe_, boost::asio::dynamic_buffer(output_, kWorkerOutputBytesMax + 1),
                          [this](boost::system::error_code, std::size_t) {
                            timer_.cancel();
                            pipe_.close();
                            std::exchange(on_outcome_, nullptr)(collect());
                          });
}

crdt::Result<void> WorkerProcess::start(const MemoryFile& input) {
  if (input.error() != 0) return crdt::Error(std::strerror(input.error()));
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return crdt::Error(std::strerror(errno));
  pipe_.assign(ends[0]);
  // Address space that jemalloc retains would count towards the worker's memory limit.
  auto process = ChildProcess::spawn(program_, {"muster", std::string(kPictureWorkerArgument)},
                                     {.input = input.descriptor(), .output = ends[1]},
                                     std::vector<std::string>{"MALLOC_CONF=retain:false"});
  ::close(ends[1]);
  if (!process) {
    pipe_.close();
    return process.error();
  }
  process_ = std::move(*process);
  return {};
}

slack::PictureOutcome WorkerProcess::collect() {
  ChildProcess worker = *std::exchange(process_, std::nullopt);
  worker.kill();
  const int code = worker.exit_code();
  if (code == 0 || output_.size() > kWorkerOutputBytesMax) return parse_worker_output(output_);
  const int signal = code < 0 ? -code : 0;
  if (timed_out_ || signal == SIGXCPU) {
    // A worker that has CPU time left was slowed down by a busy machine.
    return {.error = "the picture takes too long to convert", .temporary = timed_out_};
  }
  if (signal == SIGSEGV || signal == SIGABRT || signal == SIGBUS || signal == SIGFPE) {
    return {.error = "the picture converter crashed; the file is probably damaged"};
  }
  return {.error = "the picture converter stopped with " + worker.ending(), .temporary = true};
}

}  // namespace node
