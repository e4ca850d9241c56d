#include "node/demo/harness/serve_process.h"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <string>
#include <string_view>

#include "node/os/clock.h"
#include "node/os/text_file.h"

namespace node::cli {
namespace {

constexpr std::chrono::seconds kStopWithin{5};  // Above the server's grace period.

// If a peer fails to start, its last line gives the reason.
std::string last_output_line(const std::filesystem::path& output) {
  const auto file = read_text_file(output);
  const std::string_view text = file ? without_padding(file->text) : std::string_view();
  if (text.empty()) return "it printed nothing";
  return std::string(text.substr(text.rfind('\n') + 1));
}

// Returns whether the peer wrote its "listening" line before it exited or the timeout expired.
bool await_ready_line(int ready, std::chrono::milliseconds timeout) {
  const auto deadline = read_clock().steady + timeout;
  std::string received;
  while (!received.contains('\n')) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - read_clock().steady);
    pollfd entry{ready, POLLIN, 0};
    char bytes[256];  // "listening" and a few addresses.
    ssize_t count = 0;
    if (left.count() > 0 && ::poll(&entry, 1, static_cast<int>(left.count())) > 0) {
      count = ::read(ready, bytes, sizeof bytes);
    }
    if (count <= 0) return false;
    received.append(bytes, static_cast<std::size_t>(count));
  }
  return true;
}

}  // namespace

crdt::Result<ChildProcess> start_serving(const std::filesystem::path& binary,
                                         const std::filesystem::path& config,
                                         const std::filesystem::path& output,
                                         std::chrono::milliseconds timeout,
                                         std::vector<std::string> launcher) {
  int ready[2];
  if (::pipe2(ready, O_CLOEXEC) != 0) return crdt::Error("cannot create a pipe");
  launcher.insert(launcher.end(),
                  {binary, "serve", "--config", config, "--ready-fd", std::to_string(ready[1])});
  auto process = ChildProcess::start(std::move(launcher), output, ready[1]);
  ::close(ready[1]);
  const bool listens = process && await_ready_line(ready[0], timeout);
  ::close(ready[0]);
  if (!process || listens) return process;
  process->stop(kStopWithin);
  return crdt::Error("it did not start (" + process->ending() + "): " + last_output_line(output));
}

}  // namespace node::cli
