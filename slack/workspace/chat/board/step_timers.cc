#include "slack/workspace/chat/board/step_timers.h"

#include <algorithm>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/runtime/work/backoff.h"
#include "slack/workspace/outbound/web_api.h"

namespace slack::chat {
namespace {

constexpr std::chrono::seconds kRetryDelayMax{60};
// A refusal that lasts about half an hour needs an operator, so it is retried less often.
constexpr int kLastingFailures = 30;
constexpr std::chrono::seconds kLastingRetryDelay{300};
constexpr std::chrono::seconds kRetryDelayAfterChange{4};

}  // namespace

void StepTimers::observe(crdt::Instant now, const std::vector<BoardStep>& steps) {
  auto before = std::exchange(lost_since_, {});
  for (const BoardStep& step : steps) {
    if (step.follows_lost_call()) lost_since_.insert(*before.try_emplace(step.what, now).first);
  }
}

crdt::Instant StepTimers::ready_at(const BoardStep& step) const {
  crdt::Instant at = crdt::Instant::min();
  if (step.follows_lost_call() && !crdt::injected(crdt::Bug::kBoardSoughtEarly)) {
    at = lost_since_.at(step.what) + kCallEnds;
  }
  const auto retry = retries_.find(step.method());
  if (retry == retries_.end()) return at;
  return std::max(at, retry->second.failed_at + retry->second.delay);
}

void StepTimers::failed(crdt::Instant now, std::string_view method, ApiVerdict verdict) {
  const bool outage = verdict == ApiVerdict::kUnknown || verdict == ApiVerdict::kUnsent;
  Retry& retry = retries_[method];
  retry.failed_at = now;
  retry.delay = ++retry.failures > kLastingFailures && !outage
                    ? kLastingRetryDelay
                    : work::backoff(retry.failures, kRetryDelayMax);
}

void StepTimers::observe_invitation(crdt::WallTime invited) {
  if (std::exchange(invited_, invited) != invited) retries_.clear();
}

void StepTimers::tasks_changed() {
  for (auto& [method, retry] : retries_) {
    if (method == kPostMessage || method == kUpdateMessage) {
      retry.delay = std::min(retry.delay, kRetryDelayAfterChange);
    }
  }
}

}  // namespace slack::chat
