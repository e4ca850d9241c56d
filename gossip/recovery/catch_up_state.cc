#include "gossip/recovery/catch_up_state.h"

#include <algorithm>
#include <string>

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
  recovery_.set_catching_up(finding);
  announcer_.announce_now(now);
}

void CatchUpState::update(crdt::Instant now) {
  if (caught_up_ && recovery_.catching_up().empty()) return;
  if (!has_complete_source() && (peers_.all().empty() || !peers_.synchronized())) return;
  caught_up_ = true;
  if (recovery_.catching_up().empty()) return;
  recovery_.set_catching_up("");
  output_.info("caught up: this peer is serving requests again", NoticeCode::kCaughtUp);
  announcer_.announce_now(now);
}

bool CatchUpState::has_complete_source() const {
  return std::ranges::any_of(links_, [&](const auto& entry) {
    const Link& link = entry.second;
    return link.hello && link.receiver.live() && !link.catching_up && !roster_.joining(link.key());
  });
}

}  // namespace gossip
