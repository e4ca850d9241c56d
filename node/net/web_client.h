// The outbound HTTP client: asynchronous HTTP/1.1 through libcurl on an Asio loop.
//
// 1. A request is sent at most once unless it is marked repeatable.
// 2. Connections are pooled. Credentials belong to a request, not to its connection.
// 3. Redirects are returned, not followed. Proxy environment variables are ignored.
// 4. HTTPS requires TLS 1.2 or later and a trusted certificate for the host.
// 5. Nothing blocks the loop. Host names are resolved on other threads.
//
// Use a client only on the loop's thread. The loop must not run after the client is destroyed.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>

#include "node/core/proxy.h"
#include "node/net/tls_trust.h"
#include "node/net/web_request.h"

namespace node {

class WebClient {
 public:
  struct Options {
    TlsTrust trust;  // Required for HTTPS.
    Proxy proxy;
    std::size_t active_max = 4;      // Concurrent requests, and the size of the connection pool.
    std::size_t queued_max = 1'024;  // Requests that may wait for a free slot.
    // If set, approves each IP address before a connection to it is attempted. With a proxy, that
    // is the address of the proxy.
    std::function<bool(const std::string& address)> may_connect{};
  };
  using OnResult = std::function<void(WebResult result)>;

  WebClient(boost::asio::io_context& io, Options options);
  ~WebClient();  // Abandons pending requests without calling their callbacks.

  // Requests start in the order of submission. `on_result` is called exactly once, never from
  // within send(), and may call send().
  void send(WebRequest request, OnResult on_result);

  // The number of active and queued requests.
  [[nodiscard]] std::size_t pending() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace node
