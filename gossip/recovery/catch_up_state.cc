#include "gossip/recovery/catch_up_state.h"

#include <algorithm>
#include <string>

#include "crdt/repository/catch_up_stage.h"

namespace gossip {

// After the first catch-up the lost data is back, so a later report is only logged. A faulty peer
// therefore cannot keep this node from serving.
void CatchUpState::check_cursor(crdt::Instant now, const Link& link, const crdt::Cursor& cursor) {
  if (!recovery_.has_lost_rows(cursor)) return;
  const std::string finding =
      link.name + " has replicated this peer's log up to row " + std::to_string(cursor.seq) +
      ", but this store has that log only up to row " + std::to_string(repository_.usable(cursor));
  if (restored_) return output_.info(finding + "; this is expected after a restore or copy");
  ++rollbacks_found_;
  output_.warn("this store was rolled back or replaced: " + finding +
               (caught_up_ ? "; it already has the other peers' data"
                           : "; catching up from the other peers"));
  if (caught_up_ || !recovery_.catching_up().empty()) return;
  recovery_.set_catching_up(began_empty_ ? crdt::concat(crdt::kDeletedStore, ": ", finding)
                                         : finding);
  announcer_.announce_now(now);
}

void CatchUpState::update(crdt::Instant now) {
  if (caught_up_ && recovery_.catching_up().empty()) return;
  if (!is_complete()) return limit_wait(now);
  caught_up_ = true;
  alone_at_.reset();
  if (recovery_.catching_up().empty()) return;
  recovery_.set_catching_up("");
  output_.info("caught up: this peer is serving requests again", NoticeCode::kCaughtUp);
  announcer_.announce_now(now);
}

bool CatchUpState::is_complete() const {
  if (peers_.all().empty()) return crdt::is_old_copy(recovery_.catching_up());
  return has_complete_source() || peers_.synchronized();
}

void CatchUpState::limit_wait(crdt::Instant now) {
  const auto reaches = [&](const auto& entry) { return is_current(entry.second); };
  if (crdt::catch_up_stage(recovery_.catching_up()) != crdt::CatchUpStage::kWaiting ||
      std::ranges::any_of(links_, reaches)) {
    return alone_at_.reset();
  }
  if (!alone_at_) alone_at_ = now + kWaitMax;
  if (now < *alone_at_) return;
  alone_at_.reset();
  recovery_.set_catching_up(crdt::concat(recovery_.catching_up(), crdt::kReachedNobody));
  output_.warn("this peer takes alerts and pages with an old copy of its data, because " +
               recovery_.catching_up());
}

bool CatchUpState::is_current(const Link& link) const {
  return link.hello && !link.catching_up && !roster_.joining(link.key());
}

bool CatchUpState::has_complete_source() const {
  return std::ranges::any_of(links_, [&](const auto& entry) {
    return is_current(entry.second) && entry.second.receiver.live();
  });
}

}  // namespace gossip
