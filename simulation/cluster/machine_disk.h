// One machine's disk and the store that is open on it.
#pragma once

#include <memory>

#include "simulation/disk/storage.h"

namespace simulation {

class MachineDisk {
 public:
  // `storage` must outlive this object.
  MachineDisk(const Storage& storage, NodeIndex node)
      : storage_(storage), node_(node), disk_(storage.make_disk(node, false)) {}

  [[nodiscard]] Disk& disk() { return *disk_; }

  // Opens the store for a new process. Throws as Disk::open() does. REQUIRES a call of close().
  [[nodiscard]] node::Store& open();
  void close() { store_.reset(); }

  // Returns the process's store. Without a process, it opens a copy of the disk, because opening a
  // store may write to it.
  [[nodiscard]] node::Store& store();

  // Counts the losses of acknowledged data.
  [[nodiscard]] std::uint64_t generation() const { return generation_; }
  void record_data_loss() { ++generation_; }

  // Counts as a loss. REQUIRES that no process uses the store.
  void replace_contents(Disk::Contents contents);

 private:
  const Storage& storage_;
  NodeIndex node_;
  std::unique_ptr<Disk> disk_;
  std::unique_ptr<Disk> copy_;          // Created by the first read without a process.
  std::unique_ptr<node::Store> store_;  // On disk_ or on copy_.
  std::uint64_t generation_ = 0;
};

}  // namespace simulation
