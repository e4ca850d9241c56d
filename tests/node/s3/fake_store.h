// A scripted S3 and STS endpoint on loopback. It records requests and verifies no signatures.
#pragma once

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <functional>
#include <mutex>
#include <string>
#include <vector>

#include "node/core/s3_config.h"
#include "tests/node/net/run_until.h"
#include "tests/support/loopback_server.h"
#include "tests/support/process.h"

namespace tests {

class FakeObjectStore {
 public:
  struct Response {
    std::string head = "200 OK\r\nETag: \"1\"";
    std::string body{};
  };

  [[nodiscard]] node::S3Config config() const {
    node::S3Config config;
    config.endpoint = "http://127.0.0.1:" + std::to_string(server_.port());
    config.role.sts_endpoint = config.endpoint;
    config.keys = {"STATICID", "static-secret"};
    return config;
  }

  // Applies to all later S3 requests. STS always answers with the next of token-1, token-2, ...
  void respond_with(const Response& response) {
    const std::scoped_lock lock(mutex_);
    response_ = response;
  }

  // The head and body of each request so far.
  [[nodiscard]] std::vector<std::string> requests() {
    const std::scoped_lock lock(mutex_);
    return requests_;
  }

 private:
  void serve(int socket) {
    std::string request = read_until(socket, "\r\n\r\n");
    const std::string length = "Content-Length: ";
    if (const std::size_t at = request.find(length); at != std::string::npos) {
      request += read_some(socket, std::stoul(request.substr(at + length.size())));
    }
    const std::scoped_lock lock(mutex_);
    requests_.push_back(request);
    Response response = request.starts_with("POST") ? new_session() : response_;
    // The bucket has Object Lock, for which the reference of PutObject requires a checksum.
    if (request.starts_with("PUT") && !request.contains("\r\nContent-MD5: ")) {
      response = {"400 Bad Request", "<Error><Code>InvalidRequest</Code></Error>"};
    }
    write_all(socket,
              "HTTP/1.1 " + response.head + "\r\nConnection: close\r\n\r\n" + response.body);
  }

  Response new_session() {
    return {.body =
                "<AccessKeyId>ROLEID</AccessKeyId><SecretAccessKey>s</SecretAccessKey>"
                "<SessionToken>token-" +
                std::to_string(++sessions_) + "</SessionToken>"};
  }

  std::mutex mutex_;
  Response response_;
  std::vector<std::string> requests_;
  int sessions_ = 0;
  LoopbackServer server_{[this](int socket, int) { serve(socket); }};
};

}  // namespace tests
