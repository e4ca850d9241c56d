// Writes the status line and headers of a response directly into a connection's buffer.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "node/core/event.h"
#include "node/net/web_request.h"

namespace node {

struct HttpHead {
  int status = 200;
  std::string_view content_type;  // Omitted if empty.
  std::string_view date;          // In the format of http_date().
  Uuid uuid;                      // X-Request-Id. Omitted if zero.
  // If unset, the body is chunked or ends with the connection.
  std::optional<std::uint64_t> length;
  bool chunked = false;
  bool bearer_challenge = false;  // Adds WWW-Authenticate, which a 401 requires.
  std::string_view connection;    // "close", "keep-alive" (for HTTP/1.0), or empty.
  HttpHeaders extra;              // Those that fail is_safe_header() are omitted.
};

void append_head(std::string& out, const HttpHead& head);

// Appends one chunk. Does nothing if `bytes` is empty, because an empty chunk ends the body.
void append_chunk(std::string& out, std::string_view bytes);
void append_last_chunk(std::string& out);

[[nodiscard]] std::string_view reason_of(int status);

}  // namespace node
