// Sends GET requests to another pager's API, one at a time, and waits out its rate limits.
#pragma once

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <functional>
#include <string>

#include "crdt/base/result.h"
#include "node/net/web_client.h"

namespace node::migrate {

class ApiClient {
 public:
  struct Options {
    std::string url;  // Without a trailing slash.
    HttpHeaders headers;
    WebClient::Options web;
    // Sleeps. `reason` is for the user.
    std::function<void(std::chrono::seconds, const std::string& reason)> pause;
  };

  explicit ApiClient(Options options) : options_(std::move(options)), web_(io_, options_.web) {}

  // Repeats a request after a 429 for about half an hour, and after a passing failure three times.
  [[nodiscard]] crdt::Result<HttpAnswer> get(const std::string& target);

 private:
  [[nodiscard]] WebResult send(const std::string& target);

  Options options_;
  boost::asio::io_context io_{1};
  WebClient web_;
  bool was_answered_ = false;
};

}  // namespace node::migrate
