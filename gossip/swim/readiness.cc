#include "gossip/swim/readiness.h"

namespace gossip {

void Readiness::update(crdt::Instant now, const Observation& seen) {
  wake_at_.reset();
  const auto reached = [&](crdt::Instant deadline) {
    if (now < deadline) wake_at_ = deadline;
    return now >= deadline;
  };
  working_ = false;
  if (!seen.eligible) return announced_at_.reset();
  if (!seen.caught_up) {
    caught_up_since_.reset();
    if (!behind_since_) behind_since_ = now;
    if (announced_at_ && reached(*behind_since_ + kGrace)) announced_at_.reset();
    return;
  }
  behind_since_.reset();
  if (!caught_up_since_) caught_up_since_ = now;
  if (!announced_at_ && (seen.synchronized || reached(*caught_up_since_ + kAbsentWait))) {
    announced_at_ = now;
  }
  working_ = announced_at_ && reached(*announced_at_ + kHandover);
}

}  // namespace gossip
