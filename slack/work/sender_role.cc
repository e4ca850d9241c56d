#include "slack/work/sender_role.h"

#include <algorithm>
#include <utility>

#include "crdt/base/planted.h"

namespace slack::work {

void SenderRole::observe(crdt::Instant now, const OwnerRank& rank, std::uint64_t handovers,
                         const DestinationStatus& status) {
  now_ = now;
  rank_ = rank;
  owner_idle_ = status.waiting == 0;
  if (std::exchange(handovers_, handovers) != handovers) handed_over_at_ = now;
  if (std::exchange(status_time_, status.written_at) != status.written_at) heard_at_ = now;
}

bool SenderRole::may_send(crdt::Instant queued_at) const {
  if (owner()) return now_ >= handed_over_at_ + kHandoverPause;
  if (!takeover_after_) return owner_idle_ && now_ >= queued_at + kAdoptAfter;
  if (crdt::planted(crdt::Bug::kStandbySendsAtOnce)) return true;
  const auto patience = *takeover_after_ * static_cast<int>(distance() + 1);
  return now_ >= std::max(queued_at, heard_at_) + patience;
}

std::size_t SenderRole::distance() const {
  if (rank_.index >= rank_.count) return rank_.count;
  return (rank_.index + rank_.count - handovers_ % rank_.count) % rank_.count;
}

}  // namespace slack::work
