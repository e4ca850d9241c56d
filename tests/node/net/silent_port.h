// A port of 127.0.0.1 that drops every attempt to connect, as a firewall does. Its queue is full.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstdint>
#include <string>

#include "node/net/tcp.h"

namespace tests {

class SilentPort {
 public:
  explicit SilentPort(std::uint16_t port = 0)
      : acceptor_(node::listen_on(io_, "127.0.0.1:" + std::to_string(port)).value()) {
    acceptor_.listen(0);
    filler_.connect(acceptor_.local_endpoint());
  }

  [[nodiscard]] std::uint16_t port() const { return acceptor_.local_endpoint().port(); }

 private:
  boost::asio::io_context io_;
  node::TcpAcceptor acceptor_;
  node::TcpSocket filler_{io_.get_executor()};
};

}  // namespace tests
