// Runs a worker (simulation/cli/worker.h) as a child process and talks to it through pipes.
//
// Send one request at a time: call ask(), then answer() once fd() is readable. If the child dies,
// answer() returns an error with the end of its standard error, and the next ask() starts a new
// child.
#pragma once

#include <optional>
#include <string>

#include "crdt/base/result.h"
#include "node/process/child_process.h"
#include "node/process/memory_file.h"
#include "simulation/cli/worker.h"

namespace simulation {

class WorkerProcess {
 public:
  explicit WorkerProcess(std::string program) : program_(std::move(program)) {}
  ~WorkerProcess() { stop(); }

  WorkerProcess(const WorkerProcess&) = delete;
  WorkerProcess& operator=(const WorkerProcess&) = delete;

  void ask(const WorkerRequest& request) { ask(to_json(request)); }
  void ask(const std::string& line);
  [[nodiscard]] int fd() const { return from_; }
  // Blocks until a whole line has arrived.
  [[nodiscard]] crdt::Result<std::string> answer();

 private:
  void start();
  void stop();
  [[nodiscard]] std::string stderr_tail();

  std::string program_;
  std::optional<node::ChildProcess> child_;
  int to_ = -1;
  int from_ = -1;
  std::optional<node::MemoryFile> errors_;  // A file, so that the child never blocks on it.
  std::string received_;
};

}  // namespace simulation
