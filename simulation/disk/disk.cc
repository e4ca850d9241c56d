#include "simulation/disk/disk.h"

namespace simulation {

void Disk::end_process() {
  live_ = false;
  loss_.reset();
  failing_.first = 0;
}

bool Disk::strikes(Moment moment) {
  if (!live_) return false;
  ++operations_;
  if (!loss_ || loss_->first != moment || --loss_->second > 0) return false;
  loss_.reset();
  return true;
}

bool Disk::fails(Remains remains) {
  if (failing_.first == 0 || failing_.second != remains) return false;
  --failing_.first;
  return true;
}

bool Disk::misreads() { return live_ && misread_every_ > 0 && ++reads_ % misread_every_ == 0; }

}  // namespace simulation
