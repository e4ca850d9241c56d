// One HTTP/1.1 listener. It submits each valid request as an HttpRequest event, and sends the
// Replica's reply over the same connection. The Replica does all routing.
//
// Each client has an HttpConnection. One timer sweeps all of them for expired deadlines, so no
// request needs its own timer. HEAD is submitted as GET and answered without a body.
//
// Above connections_max, up to kRefusedMax further clients get 503, and the rest are closed at
// once. A malformed request gets 400, a slow one 408, and an oversized one 413 or 431. Each of
// these closes the connection.
//
// Use it only on the loop's thread. The loop must not run after the server is destroyed.
#pragma once

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <string>

#include "crdt/base/result.h"
#include "node/core/effects.h"
#include "node/core/intake.h"
#include "node/net/http_parser.h"

namespace node {

class HttpServer {
 public:
  struct Options {
    std::string address;  // "host:port"
    Listener listener = Listener::kPublic;
    bool log_requests = false;  // Logs one debug line per request.
    std::size_t body_bytes_max = 1 << 20;
    FindBodyLimit body_limit{};  // Lowers body_bytes_max for each request, if it is set.
    std::size_t connections_max = 4096;
    // The memory for responses that clients have not read, in addition to the largest of them.
    // Above it, the connections that have made no progress for longest are closed.
    std::size_t unsent_bytes_max = 64 << 20;

    // A well-behaved client sends its head at once. The idle timeout exceeds the 60 s for which
    // load balancers keep idle connections, so that they close first.
    std::chrono::milliseconds head_timeout{10'000};
    std::chrono::milliseconds body_timeout{30'000};
    std::chrono::milliseconds idle_timeout{75'000};
    std::chrono::milliseconds write_timeout{30'000};
    std::chrono::milliseconds linger_timeout{2'000};
    std::chrono::milliseconds sweep_every{500};
  };

  static constexpr std::size_t kRefusedMax = 64;

  [[nodiscard]] static crdt::Result<std::unique_ptr<HttpServer>> listen(boost::asio::io_context& io,
                                                                        const Options& options,
                                                                        Intake& intake);
  ~HttpServer();

  HttpServer(const HttpServer&) = delete;
  HttpServer& operator=(const HttpServer&) = delete;

  [[nodiscard]] std::string address() const;  // Includes the port that was bound.
  [[nodiscard]] std::size_t connections() const;

  // Sends the reply and moves from it. Returns false and does nothing if the exchange is not open
  // on this server.
  bool reply(HttpReply& reply);
  bool part(const StreamPart& part);
  void drop_exchanges(ExchangeId first_kept);  // See Performer::drop_exchanges.

  // Requests that have begun keep their body limit, and open connections stay open.
  void set_limits(std::size_t body_bytes_max, std::size_t connections_max);
  void set_log_requests(bool log_requests);

  // Makes every later response close its connection, so that clients with persistent connections
  // move to another peer. New connections are still accepted.
  void drain();

  // Stops accepting, ends streams and lets open exchanges finish. Calls `done` when no connection
  // is left.
  void stop(std::function<void()> done);

 private:
  class Impl;
  explicit HttpServer(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace node
