#include "slack/work/sender_role.h"

#include <algorithm>
#include <utility>

#include "crdt/base/injected_bugs.h"

namespace slack::work {

void SenderRole::observe(crdt::Instant now, const OwnerRank& rank, std::uint64_t handovers,
                         const DestinationStatus& status) {
  const bool was_owner = owner();
  now_ = now;
  rank_ = rank;
  owner_idle_ = status.waiting == 0;
  const bool handed_over = std::exchange(handovers_, handovers) != handovers;
  if (handed_over) handed_over_at_ = now;
  if (std::exchange(status_time_, status.written_at) != status.written_at) heard_at_ = now;
  if (!std::exchange(observed_, true) || !takeover_after_) return;
  if (handed_over) {
    awaits_predecessor_ = false;
  } else if (owner() && !was_owner) {
    handed_over_at_ = now;
    awaits_predecessor_ = true;
  } else if (was_owner && !owner()) {
    heard_at_ = now;  // The new owner has had no reason to write the status.
  } else if (now >= handed_over_at_ + kHandoverPause) {
    // A busy peer writes three times in this period, and a standby may send at its end.
    awaits_predecessor_ &= !owner_idle_ && now < heard_at_ + *takeover_after_ * 2 / 3;
  }
}

bool SenderRole::may_send(crdt::Instant queued_at) const {
  if (owner()) return !awaits_predecessor_ && now_ >= handed_over_at_ + kHandoverPause;
  if (!takeover_after_) return owner_idle_ && now_ >= queued_at + kAdoptAfter;
  if (crdt::injected(crdt::Bug::kStandbySendsAtOnce)) return true;
  const auto patience = *takeover_after_ * static_cast<int>(distance() + 1);
  return now_ >= std::max(queued_at, heard_at_) + patience;
}

std::size_t SenderRole::distance() const {
  if (rank_.index >= rank_.count) return rank_.count;
  return (rank_.index + rank_.count - handovers_ % rank_.count) % rank_.count;
}

}  // namespace slack::work
