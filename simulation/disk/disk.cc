#include "simulation/disk/disk.h"

namespace simulation {

void Disk::end_process() {
  node_active_ = false;
  loss_.reset();
  failing_.first = 0;
}

bool Disk::loses_power_at(Moment moment) {
  if (!node_active_) return false;
  if (!loss_ || loss_->first != moment || --loss_->second > 0) return false;
  loss_.reset();
  return true;
}

bool Disk::fails(CommitOutcome outcome) {
  if (failing_.first == 0 || failing_.second != outcome) return false;
  --failing_.first;
  return true;
}

bool Disk::read_fails_now() {
  return node_active_ && misread_every_ > 0 && ++reads_ % misread_every_ == 0;
}

}  // namespace simulation
