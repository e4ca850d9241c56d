// A small HTTP server on a free loopback port that answers each request with one function call.
// Use it only on the loop's thread. The loop must not run after the responder is destroyed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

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

  // Starts to accept connections. Returns "127.0.0.1:port". Port 0 selects a free one.
  [[nodiscard]] crdt::Result<std::string> listen(std::uint16_t port = 0);

  // Closes all connections and refuses new ones until resume(). The port stays reserved.
  [[nodiscard]] crdt::Result<void> suspend();
  [[nodiscard]] crdt::Result<void> resume();

  // Answers 421 to a request whose Host header is not the result of listen(). This stops a web page
  // that has pointed its own DNS name at loopback.
  void refuse_other_hosts() { checks_host_ = true; }

 private:
  class Connection;

  void accept();

  TcpAcceptor acceptor_;
  Handler handler_;
  std::string takeover_prefix_;
  Takeover takeover_;
  std::string address_;
  bool checks_host_ = false;
  bool suspended_ = false;
  std::vector<std::weak_ptr<Connection>> connections_;
};

}  // namespace node::cli
