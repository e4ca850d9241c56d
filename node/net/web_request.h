// The values that an outbound HTTP call takes and returns. See node/net/web_client.h.
#pragma once

#include <boost/system/result.hpp>
#include <chrono>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"

namespace node {

inline constexpr std::size_t kResponseHeaderBytesMax = 64 << 10;  // A common server limit.
inline constexpr const char* kResponseTooLong = "the response is too long";

using HttpHeaders = std::vector<std::pair<std::string, std::string>>;

// One part of a multipart/form-data body.
struct FormPart {
  std::string name;
  std::string content;
  std::string filename;      // Optional.
  std::string content_type;  // Optional.
};

struct AwsScope {
  std::string region;
  std::string service;
};

struct WebRequest {
  std::string method = "GET";
  std::string url;             // http:// or https://, without a user name or password.
  HttpHeaders headers;         // The client adds Host and Content-Length.
  std::string bearer_token;    // Sent in the Authorization header unless empty.
  std::string body;            // Must be empty if `form` is not.
  std::vector<FormPart> form;  // A multipart body.

  // Covers the whole call, including time in the queue, name resolution and connecting.
  std::chrono::milliseconds timeout{10'000};
  std::size_t response_bytes_max = 8 << 20;  // Many times the largest page of Slack history.

  // Allows a second send when a reused connection closes without a response. The server may have
  // processed the first, so set this only for idempotent requests.
  bool repeatable = false;

  // If set, receives the body of a 200 response in arbitrary pieces, with no limit on their total
  // size. Each piece restarts the timeout. Returns false to cancel. Must not throw or use the
  // client.
  std::function<bool(std::string_view piece)> on_data;
  // With `on_data`: applies `timeout` and `response_bytes_max` to the whole response, and discards
  // the body of any status but 200.
  bool bounded_stream = false;

  std::optional<AwsScope> aws{};  // If set, the request gets an AWS signature.
  // The access key and its secret. Without `aws`, credentials for Basic authentication.
  std::string user{};
  std::string password{};
};

// Whether a header can be sent without injecting another or changing the framing of the message.
[[nodiscard]] bool is_safe_header(const std::string& name, std::string_view value);

// Rejects requests that would inject headers, break message framing or use another protocol. The
// error does not quote the request.
[[nodiscard]] crdt::Result<void> validate(const WebRequest& request);

struct HttpAnswer {
  int status = 0;
  HttpHeaders headers;  // Names in lower case.
  std::string body;

  // The first header with this lower-case name; empty if there is none.
  [[nodiscard]] std::string_view header(std::string_view name) const;
};

// Reads the Retry-After header, which holds seconds or a date, or else the end of a used-up limit
// as GitHub gives it. Returns at most a day, and zero if the header is missing or invalid.
[[nodiscard]] std::chrono::seconds retry_after_of(const HttpAnswer& answer, crdt::WallTime now);

struct WebFailure {
  enum class Kind {
    // The request was not sent.
    kInvalid,
    kQueueFull,
    kForbidden,     // WebClient::Options::may_connect refused every address of the host.
    kNotConnected,  // In time.
    kUnreachable,
    // The server may have processed the request.
    kTimeout,
    kBadResponse,
    kCancelled,
  };

  Kind kind = Kind::kInvalid;
  std::string message;  // Never contains the request's path, headers, token or body.

  [[nodiscard]] bool unsent() const { return kind <= Kind::kUnreachable; }
  // Whether the body exceeded WebRequest::response_bytes_max.
  [[nodiscard]] bool too_long() const { return message.ends_with(kResponseTooLong); }
};

using WebResult = boost::system::result<HttpAnswer, WebFailure>;

}  // namespace node
