// A small HTTP server on a free loopback port that answers each request with one function call.
// Use it only on the loop's thread. The loop must not run after the responder is destroyed.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "crdt/base/result.h"
#include "node/core/event.h"
#include "node/net/tcp.h"
#include "node/net/web_request.h"

namespace node::cli {

class HttpResponder {
 public:
  static constexpr std::size_t kBodyBytesMax = 1 << 20;  // Above the largest profile photo.

  // Returning nothing leaves the client waiting until it closes the connection.
  using Handler = std::function<std::optional<HttpAnswer>(const HttpRequest&)>;

  HttpResponder(boost::asio::io_context& io, Handler handler)
      : acceptor_(io.get_executor()), handler_(std::move(handler)) {}

  // Gives a connection to `takeover` if its first request starts with `prefix`. `head` is what has
  // been read, and includes all headers.
  using Takeover = std::function<void(TcpSocket socket, const std::string& head)>;
  void hand_over(std::string prefix, Takeover takeover) {
    takeover_prefix_ = std::move(prefix);
    takeover_ = std::move(takeover);
  }

  // Starts to accept connections. Returns "127.0.0.1:port".
  [[nodiscard]] crdt::Result<std::string> listen();

 private:
  class Connection;

  void accept();

  TcpAcceptor acceptor_;
  Handler handler_;
  std::string takeover_prefix_;
  Takeover takeover_;
};

}  // namespace node::cli
