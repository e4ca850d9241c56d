// Connects to one of a name's addresses. A firewall may drop every packet to some of them, so the
// next attempt starts after a short delay, while the earlier ones go on (RFC 8305).
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/net/tcp.h"

namespace node {

using Endpoints = std::vector<boost::asio::ip::tcp::endpoint>;

class Dialler {
 public:
  static constexpr std::chrono::milliseconds kAttemptDelay{250};

  // The error is that of the last attempt, or operation_aborted after cancel().
  using OnConnected = std::function<void(boost::system::error_code, TcpSocket)>;

  // Calls `done` once, from the event loop, even if the Dialler is gone. It sets no time limit.
  // REQUIRES at least one endpoint.
  void connect(const TcpExecutor& executor, const Endpoints& endpoints, OnConnected done);
  void cancel();

 private:
  class Attempts;

  std::weak_ptr<Attempts> attempts_;
};

// These two take "host:port", and block.
[[nodiscard]] crdt::Result<Endpoints> resolve_address(const std::string& address);
// REQUIRES that `io` has no other work.
[[nodiscard]] crdt::Result<TcpSocket> dial_within(boost::asio::io_context& io,
                                                  const std::string& address,
                                                  std::chrono::milliseconds timeout);

}  // namespace node
