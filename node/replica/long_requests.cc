#include "node/replica/long_requests.h"

#include <algorithm>
#include <utility>

namespace node {

bool LongRequests::add(const slack::LongKind& kind, slack::LongWork work, bool takes_alerts) {
  const auto found = std::ranges::find(lanes_, &kind, &Lane::kind);
  Lane& lane = found == lanes_.end() ? lanes_.emplace_back(Lane{&kind}) : *found;
  const bool is_full = lane.jobs.size() >= kind.waiting_max;
  if (is_full && !lane.writes()) return false;
  lane.jobs.push_back(
      {std::move(work), current_ == nullptr ? running_.request : summarize_request(*current_)});
  if (!lane.writes() || (takes_alerts && !is_full)) return true;
  while (!lane.jobs.empty()) {
    slack::Budget budget;
    if (lane.jobs.front().work(budget)) lane.jobs.pop_front();
  }
  return true;
}

void LongRequests::cancel(ExchangeId exchange) {
  for (Lane& lane : lanes_) {
    if (lane.writes()) continue;
    std::erase_if(lane.jobs,
                  [&](const Job& job) { return job.request && job.request->exchange == exchange; });
  }
}

void LongRequests::run_turn(bool may_write) {
  current_ = nullptr;
  slack::Budget budget;
  for (std::size_t count = 0; count < lanes_.size() && budget.left() > 0; ++count) {
    if (may_write || !lanes_.front().writes()) run_lane(lanes_.front(), budget);
    lanes_.splice(lanes_.end(), lanes_, lanes_.begin());
  }
}

void LongRequests::run_lane(Lane& lane, slack::Budget& budget) {
  for (std::size_t left = lane.jobs.size(); left > 0 && budget.left() > 0; --left) {
    running_ = std::move(lane.jobs.front());
    lane.jobs.pop_front();
    const bool is_finished = running_.work(budget);
    Job job = std::exchange(running_, {});
    if (is_finished) continue;
    if (lane.kind->order != slack::LongKind::Order::kTakeTurns)
      return lane.jobs.push_front(std::move(job));
    lane.jobs.push_back(std::move(job));
  }
}

bool LongRequests::idle(bool may_write) const {
  return std::ranges::all_of(
      lanes_, [&](const Lane& lane) { return lane.jobs.empty() || (lane.writes() && !may_write); });
}

}  // namespace node
