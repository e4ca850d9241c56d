#include "slack/runtime/work/sender_role.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"

namespace slack::work {
namespace {

// A success of one peer does not show that another has stopped failing.
constexpr std::chrono::seconds kFailureIsRecentFor{10};
constexpr std::chrono::minutes kKeepsToTurnFor{1};  // After this peer's own failure.

bool reports_failure(const DestinationStatus& status) {
  return status.failed_at > status.succeeded_at ||
         std::chrono::abs(status.written_at - status.failed_at) < kFailureIsRecentFor;
}

}  // namespace

bool SenderRole::observe(crdt::Instant now, const OwnerRank& rank, std::uint64_t handovers,
                         const DestinationStatus& status) {
  const bool was_owner = owner();
  const bool is_first = !observed_;
  // With hand-overs, a smaller ring can also displace an owner that is alive.
  const bool has_lost_owner = handovers == 0 && rank.count < rank_.count;
  const bool handed_over = handovers != handovers_;
  // No hand-over reaches a peer of an older version, so it does not wait for peers that fail.
  const bool is_last_resort = rank.index >= rank.count && reports_failure(status);
  const bool has_heard = status.written_at != status_time_ && !is_last_resort;
  if (has_heard) heard_at_ = now;
  if (status.succeeded_at > succeeded_at_) failures_.reset();
  if (handed_over && !is_first) failures_ = {failures_ ? failures_->first : now, now};
  observed_ = true;
  succeeded_at_ = status.succeeded_at;
  now_ = now;
  rank_ = rank;
  handovers_ = handovers;
  status_time_ = status.written_at;
  owner_idle_ = status.waiting == 0;

  Change change = Change::kNone;
  if (handed_over) {
    change = Change::kHandedOver;
  } else if (owner() != was_owner && takeover_after_ && !is_first) {
    change = was_owner ? Change::kBecameStandby : Change::kBecameOwner;
  }
  switch (change) {
    case Change::kHandedOver:
      pause_ = kHandoverPause;
      handed_over_at_ = now;
      awaits_predecessor_ = false;
      break;
    case Change::kBecameOwner:
      pause_ = has_lost_owner ? kPauseAfterLoss : kHandoverPause;
      handed_over_at_ = now;
      awaits_predecessor_ = true;
      break;
    case Change::kBecameStandby:
      heard_at_ = displaced_at_ = now;  // The new owner has had no reason to write the status.
      break;
    case Change::kNone:
      if (awaits_predecessor_ && predecessor_is_done()) awaits_predecessor_ = false;
  }
  return has_heard;
}

bool SenderRole::predecessor_is_done() const {
  if (now_ < handed_over_at_ + pause_) return false;
  // A busy peer writes three times in `takeover_after_`, and a standby may send at its end.
  return owner_idle_ || now_ >= heard_at_ + *takeover_after_ * 2 / 3;
}

bool SenderRole::may_send(crdt::Instant queued_at, bool has_tried, crdt::Instant claimed_at) const {
  if (owner()) return !awaits_predecessor_ && now_ >= handed_over_at_ + pause_;
  if (!takeover_after_) return owner_idle_ && now_ >= queued_at + kAdoptAfter;
  if (crdt::injected(crdt::Bug::kStandbySendsAtOnce)) return true;
  if (crdt::injected(crdt::Bug::kNoTakeover)) return false;
  // Peers that see different rings can hand over to each other in a circle. One that has not tried
  // the message therefore takes the next pause, and does not wait a period for each peer ahead.
  const bool was_passed_over = !has_tried && handed_over_at_ > queued_at;
  const auto per_peer = *takeover_after_ / static_cast<int>(was_passed_over ? rank_.count + 1 : 1);
  const auto patience = *takeover_after_ + per_peer * static_cast<int>(distance());
  return now_ >= std::max({queued_at, displaced_at_, std::min(heard_at_, claimed_at)}) + patience;
}

bool SenderRole::has_waited_out_failures(crdt::Instant due_at) const {
  if (!takeover_after_ || !failures_ || crdt::injected(crdt::Bug::kNoTakeover)) return false;
  if (now_ < failed_at_ + kKeepsToTurnFor) return false;
  const auto patience = *takeover_after_ * static_cast<int>(rank_.count + 1) / 2;
  return failures_->last >= std::max(failures_->first, due_at) + patience;
}

std::size_t SenderRole::distance() const {
  if (rank_.index >= rank_.count) return rank_.count;
  return (rank_.index + rank_.count - handovers_ % rank_.count) % rank_.count;
}

}  // namespace slack::work
