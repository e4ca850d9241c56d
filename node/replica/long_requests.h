// The queue of the requests that are answered in parts. See slack/runtime/feature/long_work.h.
//
// The kinds of request take turns, and share one budget in each batch.
#pragma once

#include <deque>
#include <list>
#include <optional>

#include "node/core/event.h"
#include "node/replica/request_summary.h"
#include "slack/runtime/feature/long_work.h"

namespace node {

class LongRequests {
 public:
  // New work belongs to this request. If it is null, the work belongs to the running job's.
  void set_current(const HttpRequest* request) { current_ = request; }
  // See slack::FeatureContext::queue_long().
  [[nodiscard]] bool add(const slack::LongKind& kind, slack::LongWork work, bool takes_alerts);
  void cancel(ExchangeId exchange);

  // Without `may_write`, deliveries wait.
  void run_turn(bool may_write);
  [[nodiscard]] bool idle(bool may_write) const;
  // Returns the request whose part has ended run_turn() with an exception, if one has.
  [[nodiscard]] std::optional<RequestSummary> interrupted() const { return running_.request; }

 private:
  struct Job {
    slack::LongWork work;
    std::optional<RequestSummary> request;
  };

  struct Lane {
    const slack::LongKind* kind = nullptr;
    std::deque<Job> jobs{};

    [[nodiscard]] bool writes() const { return kind->order == slack::LongKind::Order::kDeliveries; }
  };

  void run_lane(Lane& lane, slack::Budget& budget);

  std::list<Lane> lanes_;  // The next to run is first. A running job can add to it.
  Job running_;
  const HttpRequest* current_ = nullptr;
};

}  // namespace node
