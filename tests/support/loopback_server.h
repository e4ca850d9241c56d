// A TCP server on its own thread, whose behaviour the test supplies.
//
// It serves one connection at a time. `serve` receives the accepted socket and the connection's
// number, starting at 1. The socket is closed when `serve` returns.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <string>
#include <thread>

namespace tests {

class LoopbackServer {
 public:
  explicit LoopbackServer(std::function<void(int socket, int number)> serve);
  ~LoopbackServer();

  [[nodiscard]] std::uint16_t port() const { return port_; }

 private:
  void run();

  std::function<void(int, int)> serve_;
  int listener_ = -1;
  std::uint16_t port_ = 0;
  std::atomic<int> current_{-1};
  std::thread thread_;
};

// Returns a connected socket, or -1 if the connection was refused.
[[nodiscard]] int connect_loopback(std::uint16_t port);

void write_all(int socket, std::string_view bytes);

// Reads `size` bytes, or fewer if the stream ends. Returns "RST" if the connection is reset.
[[nodiscard]] std::string read_some(int socket, std::size_t size);

// Reads up to and including `end`, or until the stream ends.
[[nodiscard]] std::string read_until(int socket, std::string_view end);

}  // namespace tests
