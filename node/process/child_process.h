// Owns one child process. The destructor kills and reaps it. Not thread-safe.
//
// A child receives its three standard streams and no other descriptor, unless one is named.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "crdt/base/result.h"

namespace node {

// Descriptors of the parent, which the child gets copies of. -1 means /dev/null.
struct ChildStreams {
  int input = -1;
  int output = -1;
  int error = -1;
};

enum class ChildGroup {
  kParent,    // Ctrl-C reaches the child too.
  kOwn,       // Ctrl-C reaches only the parent, which can then stop the child in order.
  kTerminal,  // A new session, controlled by the terminal at the child's standard input.
};

class ChildProcess {
 public:
  // Starts a child that the kernel kills when the calling thread ends. `keep_fd` stays open in the
  // child under the same number. If the program cannot be executed, the child exits with 127.
  [[nodiscard]] static crdt::Result<ChildProcess> start(std::vector<std::string> command,
                                                        const ChildStreams& streams,
                                                        ChildGroup group, int keep_fd = -1);
  // Like start(), in a group of its own, and appends standard output and error to a file.
  [[nodiscard]] static crdt::Result<ChildProcess> start(std::vector<std::string> command,
                                                        const std::filesystem::path& output,
                                                        int keep_fd = -1);
  // For a running peer: unlike start(), does not copy the caller's page tables, and the child
  // survives a crash of the caller. `words` begins with the child's name. An error is the system's
  // text for the cause.
  [[nodiscard]] static crdt::Result<ChildProcess> spawn(
      const std::string& program, std::vector<std::string> words, const ChildStreams& streams,
      std::optional<std::vector<std::string>> environment = std::nullopt);

  // Like spawn(), with `input` as the standard input, which keeps it off the command line and the
  // disk. Also returns the end of a pipe from the standard output, which the caller must close.
  [[nodiscard]] static crdt::Result<std::pair<ChildProcess, int>> spawn_piped(
      const std::string& program, std::vector<std::string> words, std::string_view input,
      int errors, std::optional<std::vector<std::string>> environment = std::nullopt);

  ChildProcess(ChildProcess&& other) noexcept;
  ChildProcess& operator=(ChildProcess&& other) noexcept;
  ~ChildProcess() { kill(); }

  [[nodiscard]] pid_t pid() const { return pid_; }

  // Reaps the child if it has ended.
  [[nodiscard]] bool running();

  void signal(int number);  // Does nothing if the child has ended.

  void wait();
  // Returns false if the child still runs after `timeout`.
  bool wait(std::chrono::milliseconds timeout);

  // Sends SIGTERM, then SIGKILL after `timeout`. Returns true if SIGTERM was enough.
  bool stop(std::chrono::milliseconds timeout);

  // Sends SIGKILL and reaps the child. A child that is already exiting keeps its exit code.
  void kill();

  // The exit code, or the negated number of the fatal signal. REQUIRES: the child was reaped.
  [[nodiscard]] int exit_code() const;
  // "exit code 2" or "signal 9". Empty until the child is reaped.
  [[nodiscard]] std::string ending() const;

 private:
  explicit ChildProcess(pid_t pid) : pid_(pid) {}

  pid_t pid_ = -1;
  std::optional<int> status_;
};

}  // namespace node
