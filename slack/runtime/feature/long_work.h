// Answers a long request in parts, so that pages and other requests do not wait for it.
#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <optional>
#include <string_view>
#include <utility>

#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/route.h"

namespace slack {

// The work that all long requests together may do in one turn of the event loop. Pure code has no
// clock, so work is counted, in units that stand for about a microsecond.
class Budget {
 public:
  static constexpr std::size_t kTurn = 10'000;
  static constexpr std::size_t kRow = 2;        // Reading a row of an index.
  static constexpr std::size_t kDocument = 20;  // Reading a small document.
  static constexpr std::size_t kItem = 100;     // Working out an item of a list, such as an alert.

  [[nodiscard]] std::size_t left() const { return left_; }
  // Returns whether anything is left.
  bool spend(std::size_t units) {
    left_ -= std::min(units, left_);
    return left_ > 0;
  }

 private:
  std::size_t left_ = kTurn;
};

// The rules for one kind of long request. Its address identifies it, so it must be static.
struct LongKind {
  enum class Order {
    kTakeTurns,  // A short request does not wait for a long one.
    kOneByOne,   // Only the oldest runs, which bounds their memory.
    // The same, and no request is refused or cancelled. Beyond the limit, and on a peer that takes
    // no alerts, all are finished at once.
    kDeliveries,
  };

  std::string_view refusal;  // The error if too many are waiting.
  Order order = Order::kTakeTurns;
  std::size_t waiting_max = 64;
};

// Does work until the budget is spent, or until it must wait. The last call returns the response.
// It must keep no reference to its request or to a document.
using ReplyInParts = std::function<std::optional<RouteResponse>(Budget&)>;

// Queues all parts. The first can run at the end of the current batch.
inline void in_parts(FeatureContext& context, const LongKind& kind, const Respond& respond,
                     ReplyInParts reply) {
  const bool is_queued =
      context.queue_long(kind, [respond, reply = std::move(reply)](Budget& budget) {
        auto response = reply(budget);
        if (!response) return false;
        respond(*std::move(response));
        return true;
      });
  if (!is_queued) respond(error_response(503, kind.refusal));
}

// For a request that is usually short. Its first part runs now, with a budget of its own.
inline void now_or_in_parts(FeatureContext& context, const LongKind& kind, const Respond& respond,
                            ReplyInParts reply) {
  Budget budget;
  if (auto response = reply(budget)) return respond(*std::move(response));
  in_parts(context, kind, respond, std::move(reply));
}

}  // namespace slack
