// A blocking wrapper around WebClient for calls to one peer, used by the command line
// and the tests. It reuses its connection, never resends a request and never uses a proxy. Errors
// name the address.
//
// Not thread-safe. A client that has made a call must not be used in a forked child.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/net/web_request.h"

namespace node {

struct Url {
  std::string host;
  std::uint16_t port = 80;
  std::string target = "/";
};

// "http://host[:port][/target]".
[[nodiscard]] crdt::Result<Url> parse_url(std::string_view text);

struct HttpCall {
  std::string method = "GET";
  std::string target = "/";
  HttpHeaders headers;  // Host and Content-Length are added.
  std::string body;
};

class HttpClient {
 public:
  static constexpr std::size_t kAnswerBytesMax = 16 << 20;  // Far above any answer of a peer.

  HttpClient(std::string host, std::uint16_t port, std::chrono::milliseconds timeout);
  // Takes a BaseUrl::text. HTTPS trusts the system's authorities, or those in SSL_CERT_FILE.
  HttpClient(std::string base_url, std::chrono::milliseconds timeout);
  ~HttpClient();

  HttpClient(HttpClient&& other) noexcept;
  HttpClient& operator=(HttpClient&& other) noexcept;

  // The timeout covers the whole call, connecting included.
  [[nodiscard]] crdt::Result<HttpAnswer> call(const HttpCall& call);

  // Like call(), but passes the body of a 200 response to `on_part`. See WebRequest::on_data.
  using OnPart = std::function<bool(std::string_view part)>;
  [[nodiscard]] crdt::Result<HttpAnswer> stream(const HttpCall& call, const OnPart& on_part);

 private:
  struct Loop;

  std::string address_;   // "host:port" or a URL, for errors.
  std::string base_url_;  // Empty if the address is invalid.
  std::chrono::milliseconds timeout_;
  std::unique_ptr<Loop> loop_;  // Created by the first call.
};

}  // namespace node
