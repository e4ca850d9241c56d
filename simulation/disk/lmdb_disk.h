// A Disk that runs the production store, LMDB behind its journal, on real files. Writes and syncs
// can fail, and a power loss drops unsynced data (simulation/disk/unsynced_files.h).
//
// The folder has the layout of `muster serve` (node/disk/lmdb_store.h, node/disk/journal_file.h),
// with the small limits of simulation/disk/journaled_disk.h.
//
// Power can be lost at a store operation, at a write, or before or after a sync. From then on every
// file call fails without effect, and PowerLoss is thrown when the store's method returns.
//
// All stores have the same node name, so a node can open a copy of another's store. Unlike
// production, this class does not set a corrupted store aside. No fault corrupts LMDB's pages, so
// such a store is a failure.
//
// Folder and journal names differ between runs, so they are removed from error messages.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "node/engine/write_behind.h"
#include "simulation/core/random_stream.h"
#include "simulation/disk/disk.h"
#include "simulation/disk/storage.h"
#include "simulation/disk/unsynced_files.h"

namespace simulation {

class LmdbDisk final : public Disk, private UnsyncedFiles::FaultPolicy {
 public:
  // Creates `folder` if needed. The path must not contain symbolic links.
  LmdbDisk(const std::string& folder, const node::WriteBehind::Limits& limits, RandomStream random);

  [[nodiscard]] std::unique_ptr<node::Store> open() override;
  void end_process() override;
  void recover() override;
  void set_lying(bool lying, std::uint64_t kept_percent = 0) override;
  // Affects only values in LMDB.
  std::optional<crdt::Bytes> flip_bit(crdt::Rng& rng) override;
  [[nodiscard]] Contents contents() const override;
  void replace(Contents contents) override;
  [[nodiscard]] std::uint64_t bytes() const override;  // The size of LMDB's file.

 private:
  class Process;

  Outcome on_write() override;
  Outcome on_sync() override;
  void on_synced() override;
  [[nodiscard]] std::uint64_t free_bytes() const override;

  // Counts the moment, and returns whether power is now lost.
  bool check_power(Moment moment);
  void throw_if_power_lost() const;
  [[nodiscard]] std::string strip_paths(std::string text) const;

  std::string folder_;
  node::WriteBehind::Limits limits_;
  RandomStream random_;
  Process* process_ = nullptr;           // The open store, or null.
  std::optional<Moment> power_lost_at_;  // Set from a power loss until the process has ended.
  bool faults_suspended_ = false;        // Set while the simulator itself accesses the files.
  UnsyncedFiles files_;
};

// Returns storage that gives every node an LmdbDisk. Its folder is removed with the last disk.
[[nodiscard]] Storage lmdb_storage(std::uint64_t seed);

}  // namespace simulation
