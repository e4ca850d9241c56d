#include "node/os/stream/writer.h"

#include <poll.h>
#include <pthread.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <condition_variable>
#include <csignal>
#include <cstdint>
#include <deque>
#include <mutex>
#include <string>
#include <thread>
#include <utility>

namespace node {
namespace {

constexpr std::chrono::milliseconds kStreamLineWait{100};
constexpr std::chrono::seconds kStreamStopWait{1};

bool stream_is_file(int descriptor) {
  struct stat status{};
  return ::fstat(descriptor, &status) == 0 && S_ISREG(status.st_mode);
}

// Also true if a write would fail at once.
bool stream_has_room(int descriptor, int timeout_ms) {
  pollfd entry{descriptor, POLLOUT, 0};
  return ::poll(&entry, 1, timeout_ms) > 0;
}

void write_stream_line(int descriptor, std::string_view line) {
  while (!line.empty()) {
    const ssize_t count = ::write(descriptor, line.data(), line.size());
    if (count > 0) {
      line.remove_prefix(static_cast<std::size_t>(count));
    } else if (count < 0 && errno == EAGAIN) {  // Another process made the stream non-blocking.
      stream_has_room(descriptor, -1);
    } else if (count == 0 || errno != EINTR) {
      return;
    }
  }
}

}  // namespace

class StreamWriter::Queue : public std::enable_shared_from_this<Queue> {
 public:
  Queue(int descriptor, OnRecovered on_recovered)
      : descriptor_(descriptor), on_recovered_(std::move(on_recovered)) {}

  void add(std::string_view line) {
    std::unique_lock lock(mutex_);
    if (stopped_) return;
    // A file has no reader to wait for.
    if (lines_.empty() && stream_is_file(descriptor_)) return write_stream_line(descriptor_, line);
    if (dropped_ > 0 || (!lines_.empty() && bytes_ + line.size() > kQueueBytesMax)) {
      ++dropped_;
      return;
    }
    if (!thread_.joinable()) start();
    const bool keeps_up = lines_.empty() && !reporting_ && stream_has_room(descriptor_, 0);
    lines_.emplace_back(line);
    bytes_ += line.size();
    changed_.notify_all();
    if (!keeps_up) return;
    const std::uint64_t before = written_;
    changed_.wait_for(lock, kStreamLineWait, [&] { return written_ != before; });
  }

  void stop() {
    std::unique_lock lock(mutex_);
    if (stopped_) return;
    changed_.wait_for(lock, kStreamStopWait, [&] { return lines_.empty() && !reporting_; });
    stopped_ = true;
    changed_.notify_all();
    changed_.wait(lock, [&] { return !reporting_; });
    if (!thread_.joinable()) return;
    const bool blocked = !lines_.empty();
    lock.unlock();
    blocked ? thread_.detach() : thread_.join();
  }

 private:
  // The thread starts with all signals blocked, so that they reach the threads that expect them.
  void start() {
    sigset_t all;
    sigset_t previous;
    ::sigfillset(&all);
    ::pthread_sigmask(SIG_SETMASK, &all, &previous);
    thread_ = std::thread([self = shared_from_this()] { self->run(); });
    ::pthread_sigmask(SIG_SETMASK, &previous, nullptr);
  }

  void run() {
    std::unique_lock lock(mutex_);
    while (true) {
      changed_.wait(lock, [&] { return stopped_ || !lines_.empty(); });
      if (stopped_) return;
      const std::string& line = lines_.front();  // Appending to a deque keeps references valid.
      lock.unlock();
      write_stream_line(descriptor_, line);
      lock.lock();
      bytes_ -= line.size();
      lines_.pop_front();
      ++written_;
      if (lines_.empty() && dropped_ > 0 && !stopped_) report(lock);
      changed_.notify_all();
    }
  }

  void report(std::unique_lock<std::mutex>& lock) {
    const std::size_t dropped = std::exchange(dropped_, 0);
    reporting_ = true;
    lock.unlock();
    if (on_recovered_) on_recovered_(dropped);
    lock.lock();
    reporting_ = false;
  }

  const int descriptor_;
  const OnRecovered on_recovered_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::string> lines_;  // The first one is being written.
  std::size_t bytes_ = 0;          // Total size of `lines_`.
  std::uint64_t written_ = 0;      // Lines that have left the queue.
  std::size_t dropped_ = 0;        // Lines dropped since the queue was last empty.
  bool reporting_ = false;         // Whether `on_recovered_` is running.
  bool stopped_ = false;
  std::thread thread_;  // Started for the first queued line.
};

StreamWriter::StreamWriter(int descriptor, OnRecovered on_recovered)
    : queue_(std::make_shared<Queue>(descriptor, std::move(on_recovered))) {}

void StreamWriter::write(std::string_view line) { queue_->add(line); }

void StreamWriter::stop() { queue_->stop(); }

}  // namespace node
