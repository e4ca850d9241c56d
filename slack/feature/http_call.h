// An HTTP request or an e-mail to an address that the operator has configured, and its result.
#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace slack {

enum class MailTls { kRequired, kIfOffered, kOff };

struct MailEnvelope {
  std::string from;
  std::string to;
  std::string user;  // Empty if the server needs no login.
  std::string password;
  MailTls tls = MailTls::kRequired;

  bool operator==(const MailEnvelope&) const = default;
};

struct HttpCall {
  std::string url;
  std::vector<std::pair<std::string, std::string>> headers{};
  std::string body{};
  std::string method = "POST";
  std::string content_type = "application/json";  // Not sent with an empty body.
  // Covers the whole request. The default is the shortest that Standard Webhooks recommends.
  std::chrono::milliseconds timeout{15'000};
  std::size_t response_bytes_max = 1 << 20;  // A longer response body fails the request.
  // If set, `url` names an SMTP server and `body` is a whole message. The result's status is that
  // of SMTP.
  std::optional<MailEnvelope> mail{};

  bool operator==(const HttpCall&) const = default;
};

struct HttpResult {
  int status = 0;  // Zero if there was no complete response.
  std::chrono::seconds retry_after{0};
  std::string error{};  // Why there was no response.
  std::string body{};

  bool operator==(const HttpResult&) const = default;
};

using OnHttpResult = std::function<void(const HttpResult&)>;

}  // namespace slack
