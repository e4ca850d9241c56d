// An incremental parser for the HTTP/1 requests on a connection (RFC 9112). Performs no I/O.
//
// Call put() until it returns kDone, then take() and reset(). The class feeds Beast's parser
// directly, and stores only the headers for which HttpRequest has a field.
//
// The body limit is checked against Content-Length before the body is read, or else chunk by chunk.
// After kRefused, send refusal() and close the connection, because the start of the next request is
// unknown.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "node/core/body_limit.h"
#include "node/core/event.h"

namespace node {

// Returns the body limit for a request of which the method, the target and any Authorization header
// are known. It is called before the body is read.
using FindBodyLimit = std::function<BodyLimit(const HttpRequest& head)>;

class HttpParser {
 public:
  // Slack sends about 1 KiB, and proxies add as much.
  static constexpr std::size_t kHeadBytesMax = 8 << 10;

  enum class State {
    kMore,      // All usable input was consumed, and more is needed.
    kContinue,  // Like kMore, but the client awaits "100 Continue" before it sends the body.
    kDone,
    kRefused,
  };
  struct Refusal {
    int status = 0;
    std::string text;  // One sentence.
  };

  // The lower of `body_bytes_max` and the result of `find_limit`, if it is set, applies.
  explicit HttpParser(std::size_t body_bytes_max, FindBodyLimit find_limit = {});
  ~HttpParser();

  HttpParser(const HttpParser&) = delete;
  HttpParser& operator=(const HttpParser&) = delete;

  // Consumes a prefix of `bytes` and adds its length to `taken`. The caller must pass the rest
  // again, followed by new input. REQUIRES that the request is neither done nor refused.
  State put(std::string_view bytes, std::size_t& taken);

  // Call this if the input buffer is full and put() still needs the rest of a line.
  State refuse_long_line();

  // Returns the completed request. The server fills in the listener, the exchange and the UUID.
  [[nodiscard]] HttpRequest take();
  // What has been read of a request that is unfinished or refused.
  [[nodiscard]] const HttpRequest& partial() const;
  [[nodiscard]] bool keep_alive() const;
  [[nodiscard]] bool is_head() const;     // For HEAD, take() reports GET. Omit the response body.
  [[nodiscard]] bool may_stream() const;  // True for HTTP/1.1, which supports chunks.
  [[nodiscard]] Refusal refusal() const;
  [[nodiscard]] bool untouched() const;  // No byte of the request has been parsed.
  [[nodiscard]] bool head_done() const;

  void reset();
  // Applies to every request of which no byte has been parsed.
  void set_body_limit(std::size_t bytes_max);

 private:
  class Beast;
  std::unique_ptr<Beast> beast_;
};

}  // namespace node
