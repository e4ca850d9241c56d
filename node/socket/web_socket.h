// A WebSocket connection that carries text messages. It answers pings, and sends its own to detect
// a dead connection.
//
// Callbacks run on the loop, never within a call of this class. Pending operations keep the object
// alive. Use it only on the loop's thread.
#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>

#include "node/net/slack_api_config.h"
#include "node/net/tcp.h"
#include "node/net/tls_trust.h"

namespace node {

class WebSocket {
 public:
  struct Options {
    std::size_t message_bytes_max = 1 << 20;  // A longer incoming message ends the connection.
    std::size_t queued_bytes_max = 8 << 20;   // So does this much unsent data.
    // A ping is sent after half of this time without data. The connection ends after all of it.
    std::chrono::milliseconds idle_timeout{30'000};
    std::chrono::milliseconds close_timeout{2'000};  // Less than the server's grace period.
  };

  struct Callbacks {
    std::function<void(std::string message)> on_message;
    // Called once, last. The reason never contains the URL.
    std::function<void(const std::string& reason)> on_closed;
  };

  // Starts to connect. There is no time limit for that; call close() to give up.
  [[nodiscard]] static std::shared_ptr<WebSocket> dial(boost::asio::io_context& io,
                                                       const SlackUrl& url, const Proxy& proxy,
                                                       const TlsTrust& trust,
                                                       const Options& options, Callbacks callbacks);

  // Starts the server's side. `received` is what has been read of the upgrade request.
  [[nodiscard]] static std::shared_ptr<WebSocket> accept(TcpSocket socket,
                                                         const std::string& received,
                                                         const Options& options,
                                                         Callbacks callbacks);

  virtual ~WebSocket() = default;

  // Queues a message. Does nothing after close().
  virtual void send(std::string message) = 0;

  // Sends the queued messages and closes. Before the handshake has completed, closes at once.
  virtual void close() = 0;
};

}  // namespace node
