// An HTTP server that provokes libcurl into resending. It answers the first request, reads the
// second from the same connection and closes without a response. It answers all later requests.
#pragma once

#include <cstdint>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "tests/support/loopback_server.h"

namespace tests {

// Reads one request with its body. Returns an empty string if the connection closes first.
inline std::string read_http_request(int socket) {
  constexpr std::string_view kLength = "Content-Length: ";
  std::string request = read_until(socket, "\r\n\r\n");
  if (!request.ends_with("\r\n\r\n")) return "";
  if (const std::size_t at = request.find(kLength); at != std::string::npos) {
    request += read_some(socket, std::stoul(request.substr(at + kLength.size())));
  }
  return request;
}

class DroppingServer {
 public:
  [[nodiscard]] std::uint16_t port() const { return server_.port(); }
  [[nodiscard]] std::string url() const { return "http://127.0.0.1:" + std::to_string(port()); }

  // The method and target of every request received, in order.
  [[nodiscard]] std::vector<std::string> requests() {
    const std::scoped_lock lock(mutex_);
    return requests_;
  }

 private:
  void serve(int socket, int connection) {
    for (std::string request; !(request = read_http_request(socket)).empty();) {
      const std::scoped_lock lock(mutex_);
      requests_.push_back(request.substr(0, request.find(" HTTP/")));
      if (connection == 1 && requests_.size() == 2) return;
      write_all(socket, "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}");
    }
  }

  std::mutex mutex_;
  std::vector<std::string> requests_;
  LoopbackServer server_{[this](int socket, int connection) { serve(socket, connection); }};
};

}  // namespace tests
