// A TCP connection with optional TLS, dialled directly or through an HTTP proxy.
//
// The operations are not templates, so that Asio's TLS code and Beast's WebSocket code are each
// compiled once. Every callback is called exactly once, from the loop, and must keep the stream
// alive until then. One read and one write may be in progress at a time.
#pragma once

#include <boost/asio/buffer.hpp>
#include <functional>
#include <memory>
#include <string>

#include "node/net/slack_api_config.h"
#include "node/net/tcp.h"
#include "node/net/tls_trust.h"

namespace node {

class ByteStream {
 public:
  using OnDialled = std::function<void(const std::string& error)>;  // Empty on success.
  using OnTransfer = std::function<void(boost::system::error_code error, std::size_t bytes)>;

  // `socket` is connected, or closed if dial() follows.
  explicit ByteStream(TcpSocket socket);
  ~ByteStream();

  // TLS needs version 1.2 and a trusted certificate for the host.
  void dial(const SlackUrl& url, const Proxy& proxy, const TlsTrust& trust, const OnDialled& done);

  void read_some(boost::asio::mutable_buffer buffer, OnTransfer done);
  void write_some(boost::asio::const_buffer buffer, OnTransfer done);

  // Makes all current and later operations fail.
  void close();

  [[nodiscard]] TcpSocket& socket();

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace node
