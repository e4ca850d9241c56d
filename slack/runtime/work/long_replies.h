// Writes long responses in parts, so that pages and other requests do not wait for them.
#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <utility>

#include "crdt/base/instant.h"
#include "slack/runtime/feature/route.h"

namespace slack::work {

// Each call does a part of the work. The last one returns the response.
using ReplyInParts = std::function<std::optional<RouteResponse>()>;

class LongReplies {
 public:
  // Does the first part at once. The others follow those of earlier replies: in later ticks, or
  // at once without `may_wait`.
  void start(ReplyInParts reply, const Respond& respond, bool may_wait);
  [[nodiscard]] std::optional<crdt::Instant> tick(crdt::Instant now);
  [[nodiscard]] std::size_t size() const { return waiting_.size(); }

 private:
  void continue_first();

  std::deque<std::pair<ReplyInParts, Respond>> waiting_;
};

}  // namespace slack::work
