// A Disk in memory: a node::MemoryStore with the simulator's scheduled faults. Commits are atomic.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "node/engine/memory_store.h"
#include "simulation/disk/disk.h"

namespace simulation {

class MemoryDisk;

// Builds a process's store on top of its disk. If empty, the process uses the disk directly. The
// disk outlives the store, which is destroyed with the process.
using WrapStore = std::function<std::unique_ptr<node::Store>(MemoryDisk& disk)>;

class MemoryDisk final : public Disk, public node::Store, private crdt::Transaction {
 public:
  explicit MemoryDisk(WrapStore wrap = {}) : wrap_(std::move(wrap)) {}

  crdt::Transaction& begin() override;
  [[nodiscard]] boost::system::result<void, node::CommitError> commit() override;
  void abort() override;
  [[nodiscard]] node::StoreSize size() const override;
  [[nodiscard]] std::optional<node::CommitError> why_unwritable() const override;

  [[nodiscard]] bool reads_ok() const override { return sound_; }

  [[nodiscard]] std::unique_ptr<node::Store> open() override;
  void end_process() override;
  void recover() override;
  void set_lying(bool lying, std::uint64_t kept_percent = 0) override;
  std::optional<crdt::Bytes> flip_bit(crdt::Rng& rng) override;
  [[nodiscard]] Contents contents() const override { return rows_.contents(); }
  void replace(Contents contents) override { rows_.replace(std::move(contents)); }
  // Excludes the journal, which is a ring of fixed size.
  [[nodiscard]] std::uint64_t bytes() const override;

 private:
  std::optional<crdt::BytesView> get(crdt::BytesView key) override;
  void put(crdt::BytesView key, crdt::BytesView value) override;
  void erase(crdt::BytesView key) override;
  void scan(crdt::BytesView from, crdt::BytesView to,
            const std::function<bool(crdt::BytesView, crdt::BytesView)>& visit) override;
  std::optional<crdt::Bytes> last_key(crdt::BytesView from, crdt::BytesView to) override;

  [[nodiscard]] bool read_fails();
  void tick(Moment moment);
  void keep_writes();

  WrapStore wrap_;
  node::MemoryStore rows_;
  crdt::Transaction* txn_ = nullptr;  // The transaction of rows_.
  std::uint64_t kept_percent_ = 0;
  bool sound_ = true;  // No read of the open transaction has failed.
};

}  // namespace simulation
