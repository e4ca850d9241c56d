// Writes lines to standard output or error without depending on the stream's reader. Thread-safe.
//
// The descriptor stays blocking, because other processes share its flags. A thread therefore makes
// the writes that can block. Lines queue while the reader is behind. Once the queue is full, lines
// are dropped until the reader has emptied it. A write that fails loses its line.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string_view>

namespace node {

class StreamWriter {
 public:
  static constexpr std::size_t kQueueBytesMax = 1 << 20;  // Thousands of log lines.

  // Receives the number of dropped lines when the queue is empty again. It runs on the writer's
  // thread, and may call write().
  using OnRecovered = std::function<void(std::size_t dropped)>;

  explicit StreamWriter(int descriptor, OnRecovered on_recovered = {});
  ~StreamWriter() { stop(); }

  StreamWriter(const StreamWriter&) = delete;
  StreamWriter& operator=(const StreamWriter&) = delete;

  // If the reader keeps up, returns after the line is written, so that a crash does not lose it.
  // Waits for at most 100 ms.
  void write(std::string_view line);

  // Waits up to a second for queued lines, and discards the rest and all later ones. OnRecovered is
  // not called after it returns. Only one thread may call it.
  void stop();

 private:
  class Queue;

  std::shared_ptr<Queue> queue_;  // Shared with the thread, which can stay blocked after stop().
};

}  // namespace node
