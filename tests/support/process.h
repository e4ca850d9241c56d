// A ChildProcess whose input a test types and whose output it reads, through pipes or a terminal.
// Standard output and error arrive as one text. The child dies with the thread that started it.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <filesystem>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "node/process/child_process.h"

namespace tests {

class Process {
 public:
  // Allows for a sanitized simulation on a slow, busy machine.
  static constexpr std::chrono::seconds kPatience{400};

  enum class Input { kPipe, kTerminal };

  explicit Process(const std::vector<std::string>& command, Input input = Input::kPipe);
  ~Process();  // Kills the child if it is still running.

  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  void type(std::string_view text);
  void end_input();  // REQUIRES Input::kPipe
  void signal(int number) { child_->signal(number); }

  // Reads until the output contains `text`. Returns false if it ends or kPatience elapses first.
  bool read_until(std::string_view text);

  // finish() reads the remaining output. It returns the exit code, the negated number of the signal
  // that killed the child, or kStuck if the child still runs after `patience`.
  static constexpr int kStuck = -1000;
  int finish(std::chrono::seconds patience = kPatience);

  [[nodiscard]] const std::string& output() const { return output_; }

 private:
  enum class Reading { kMore, kEnd, kLate };

  Reading read_more(std::chrono::steady_clock::time_point deadline);

  std::optional<node::ChildProcess> child_;
  int in_ = -1;
  int out_ = -1;
  std::string output_;
};

// Runs a program and returns its output. Throws unless it exits with 0.
inline std::string checked_output(const std::vector<std::string>& command,
                                  std::chrono::seconds timeout = Process::kPatience) {
  Process process(command);
  process.end_input();
  if (process.finish(timeout) != 0) throw std::runtime_error(command[0] + ": " + process.output());
  return process.output();
}

// A new temporary folder. The destructor deletes it recursively unless keep() was called.
class TemporaryFolder {
 public:
  TemporaryFolder();
  ~TemporaryFolder();

  TemporaryFolder(const TemporaryFolder&) = delete;
  TemporaryFolder& operator=(const TemporaryFolder&) = delete;

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }

  // Preserves the folder, for debugging a failure.
  const std::filesystem::path& keep() {
    kept_ = true;
    return path_;
  }

 private:
  std::filesystem::path path_;
  bool kept_ = false;
};

// Returns the processes whose command line contains `text`.
[[nodiscard]] std::vector<pid_t> processes_with(std::string_view text);

// Waits until no command line contains `text`. Returns false after Process::kPatience.
[[nodiscard]] bool await_no_process_with(std::string_view text);

}  // namespace tests
