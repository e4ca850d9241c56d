// Finds a request's body limit from its head, so that the listener can refuse a body unread.
//
// The limits come from the route tables. The largest bodies need a token that may use the route.
// A person's session is not enough, because the listener cannot verify it.
#pragma once

#include <cstddef>
#include <vector>

#include "node/core/admin_token.h"
#include "node/core/body_limit.h"
#include "node/core/event.h"
#include "slack/runtime/feature/route.h"

namespace node {

class BodyLimits {
 public:
  // For a request without an Authorization header. It also applies to an unknown route, so that a
  // mistyped path or method normally gets 404 or 405 and not 413.
  static constexpr std::size_t kAnonymousBytesMax = 128 << 10;
  // For a token that the listener cannot verify.
  static constexpr std::size_t kUnverifiedBytesMax = 1 << 20;

  BodyLimits();

  // Slack's own requests are bounded only by the listener's limit, limits.body_bytes.
  [[nodiscard]] BodyLimit on_public(const HttpRequest& head) const;
  [[nodiscard]] BodyLimit on_admin(const HttpRequest& head,
                                   const std::vector<AdminToken>& local_tokens,
                                   const std::vector<AdminToken>& granted = {}) const;

  // Returns the pattern of the request's route, or its path if no table has one.
  [[nodiscard]] std::string_view pattern_of(const HttpRequest& head) const;

 private:
  std::vector<slack::Route> public_routes_;
  std::vector<slack::Route> admin_routes_;
};

}  // namespace node
