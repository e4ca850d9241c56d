// WebConnection: a connection from this node to a web service, kept for the next request.
//
// Shape    send() connects where there is no connection yet, writes one HTTP/1.1 request and hands
//          in the whole answer. Of Asio's TLS and Beast's parser nothing shows here: both cost
//          seconds in every file that sees them.
// Size     one request at a time; an answer of kAnswerBytesMax at most.
// Errors   a sentence without an address. After it, and where the other end closes or speaks
//          unasked, the connection is not usable any more. Nothing is sent twice.
// Thread   one: the io_context's.
#pragma once

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "crdt/base/result.h"

namespace node {

struct WebAddress {
  bool tls = true;
  std::string host;
  std::uint16_t port = 443;
  std::string proxy;  // "host:port" of an HTTP proxy that leads there; empty: none is asked.
};

struct WebAnswer {
  int status = 0;
  std::chrono::seconds retry_after{0};
  std::string body;
};

// What all connections verify certificates with: TLS 1.2 at the least.
class TlsTrust {
 public:
  // The system's authorities; those of `ca_file` alone where one is named.
  [[nodiscard]] static crdt::Result<std::shared_ptr<TlsTrust>> open(const std::string& ca_file);

  TlsTrust();
  ~TlsTrust();

  struct Context;
  const std::unique_ptr<Context> context;
};

class WebConnection {
 public:
  static constexpr std::size_t kAnswerBytesMax = 8 << 20;  // A page of a busy channel, many times.

  using OnAnswer = std::function<void(crdt::Result<WebAnswer> answer)>;

  WebConnection(boost::asio::io_context& io, WebAddress address, std::shared_ptr<TlsTrust> trust);
  ~WebConnection();

  WebConnection(const WebConnection&) = delete;
  WebConnection& operator=(const WebConnection&) = delete;

  // `on_answer` is called once, later, unless this is closed before. REQUIRES usable() and idle().
  void send(std::string request, OnAnswer on_answer);

  [[nodiscard]] bool usable() const;
  [[nodiscard]] bool idle() const;  // Nobody waits for an answer.

  void close();

 private:
  class Impl;
  std::shared_ptr<Impl> impl_;  // Shared with its handlers.
};

}  // namespace node
