// Reads a header of a peer's reply.
#pragma once

#include <string>
#include <string_view>

#include "node/core/effects.h"
#include "slack/base/text/ascii.h"

namespace node {

// The name's case does not matter. Returns "" if the reply has no such header.
[[nodiscard]] inline std::string reply_header(const HttpReply& reply, std::string_view name) {
  for (const auto& [key, value] : reply.headers) {
    if (slack::equal_ignoring_case(key, name)) return value;
  }
  return {};
}

// Returns the name and the value of the cookie that the reply sets, or "".
[[nodiscard]] inline std::string cookie_set_by(const HttpReply& reply) {
  const std::string cookie = reply_header(reply, "Set-Cookie");
  return cookie.substr(0, cookie.find(';'));
}

}  // namespace node
