// Runs one picture worker (node/picture/worker.h) at a time from an Asio loop. The worker inherits
// neither the environment nor the descriptors of the peer.
#pragma once

#include <sys/types.h>

#include <boost/asio/posix/basic_stream_descriptor.hpp>
#include <chrono>
#include <functional>
#include <string>

#include "node/net/tcp.h"
#include "node/picture/memory_file.h"
#include "slack/feature/picture.h"

namespace node {

class WorkerProcess {
 public:
  using OnOutcome = std::function<void(slack::PictureOutcome outcome)>;

  WorkerProcess(boost::asio::io_context& io, std::string program,
                std::chrono::milliseconds timeout);
  ~WorkerProcess();  // Kills a running worker. The loop must not run again.

  // Calls `on_outcome` once, never from within convert(). REQUIRES: !busy().
  void convert(const MemoryFile& file, OnOutcome on_outcome);

  [[nodiscard]] bool busy() const { return on_outcome_ != nullptr; }

 private:
  [[nodiscard]] int start(int input);  // Returns an errno, or 0.
  int reap();                          // Returns the wait status.
  [[nodiscard]] slack::PictureOutcome outcome_of(int status) const;

  const std::string program_;
  const std::chrono::milliseconds timeout_;
  Timer timer_;
  boost::asio::posix::basic_stream_descriptor<TcpExecutor> pipe_;
  pid_t pid_ = -1;
  bool timed_out_ = false;
  std::string output_;
  OnOutcome on_outcome_;
};

}  // namespace node
