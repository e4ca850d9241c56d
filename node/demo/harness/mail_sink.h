// An SMTP server on a free loopback port, without TLS or logins, that hands each message to a
// function. Use it only on the loop's thread. The loop must not run after the sink is destroyed.
#pragma once

#include <functional>
#include <string>
#include <utility>

#include "node/net/tcp.h"

namespace node::cli {

class MailSink {
 public:
  // Returns the status of SMTP.
  using Handler = std::function<int(const std::string& to, const std::string& message)>;

  MailSink(boost::asio::io_context& io, Handler handler)
      : acceptor_(io.get_executor()), handler_(std::move(handler)) {}

  // Starts to accept connections. Returns "127.0.0.1:port".
  [[nodiscard]] crdt::Result<std::string> listen();

 private:
  void accept();

  TcpAcceptor acceptor_;
  Handler handler_;
};

}  // namespace node::cli
