#include "slack/features/paging/escalate/turns.h"

#include <algorithm>

#include "slack/features/paging/pages/page_store.h"
#include "slack/features/paging/send/outboxes.h"
#include "slack/runtime/work/wait_list.h"

namespace slack::paging {
namespace {

constexpr std::chrono::milliseconds kTurnPerPeer{100};
constexpr std::size_t kTurnsWaitedMax = 5;
constexpr std::chrono::minutes kOldStateAge{15};
constexpr std::chrono::seconds kOldStateWait{30};

}  // namespace

std::optional<crdt::Instant> Turns::tick() {
  if (!started_at_) started_at_ = context_.now().steady;
  return std::nullopt;
}

crdt::Instant Turns::trusts_at(crdt::WallTime as_of) const {
  const crdt::Instant now = context_.now().steady;
  const crdt::Instant patience = started_at_.value_or(now) + kOldStateWait;
  const bool is_old = as_of + kOldStateAge < context_.cluster_time();
  const bool is_informed =
      !context_.cluster().partitioned() && context_.owner_rank(kPagingOwnerKey).working;
  if (!is_old || now >= patience || is_informed) return crdt::Instant::min();
  return std::min(patience, now + work::kPollEvery);
}

Turns::Wait Turns::wait(Wait more) const {
  const std::size_t ahead = std::min(context_.owner_rank(kPagingOwnerKey).index, kTurnsWaitedMax);
  return (kTurnPerPeer + more) * static_cast<int>(ahead);
}

crdt::Instant Turns::steady_time_of(crdt::WallTime time) const {
  using Duration = crdt::WallClock::duration;
  const Duration left = time - context_.cluster_time();
  return context_.now().steady + std::clamp<Duration>(left, {}, 2 * kMessageLifetime);
}

}  // namespace slack::paging
