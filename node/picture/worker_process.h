// Runs one picture worker (node/picture/worker.h) at a time from an Asio loop. The worker inherits
// neither the environment nor the descriptors of the peer. Destruction kills a running worker, and
// the loop must not run afterwards.
#pragma once

#include <boost/asio/posix/basic_stream_descriptor.hpp>
#include <chrono>
#include <functional>
#include <optional>
#include <string>

#include "node/net/tcp.h"
#include "node/process/child_process.h"
#include "node/process/memory_file.h"
#include "slack/workspace/feature/picture.h"

namespace node {

class WorkerProcess {
 public:
  using OnOutcome = std::function<void(slack::PictureOutcome outcome)>;

  WorkerProcess(boost::asio::io_context& io, std::string program,
                std::chrono::milliseconds timeout);

  // Calls `on_outcome` once, never from within convert(). REQUIRES: !busy().
  void convert(const MemoryFile& file, OnOutcome on_outcome);

  [[nodiscard]] bool busy() const { return on_outcome_ != nullptr; }

 private:
  [[nodiscard]] crdt::Result<void> start(const MemoryFile& input);
  [[nodiscard]] slack::PictureOutcome collect();

  const std::string program_;
  const std::chrono::milliseconds timeout_;
  Timer timer_;
  boost::asio::posix::basic_stream_descriptor<TcpExecutor> pipe_;
  std::optional<ChildProcess> process_;
  bool timed_out_ = false;
  std::string output_;
  OnOutcome on_outcome_;
};

}  // namespace node
