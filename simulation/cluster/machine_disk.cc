#include "simulation/cluster/machine_disk.h"

#include <utility>

namespace simulation {

node::Store& MachineDisk::open() {
  store_ = disk_->open();
  if (storage_.watch) store_ = storage_.watch(std::move(store_), *disk_);
  return *store_;
}

node::Store& MachineDisk::store() {
  if (store_ != nullptr) return *store_;
  if (copy_ == nullptr) copy_ = storage_.make_disk(node_, true);
  copy_->replace(disk_->contents());
  store_ = copy_->open();
  return *store_;
}

void MachineDisk::replace_contents(Disk::Contents contents) {
  record_data_loss();
  close();
  disk_->replace(std::move(contents));
}

}  // namespace simulation
