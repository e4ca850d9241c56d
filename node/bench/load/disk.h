// Measures the sync performance of the disk under a benchmark, which bounds durable writes.
//
// Each function returns an Error if it cannot write to the folder.
#pragma once

#include <atomic>
#include <chrono>
#include <filesystem>
#include <memory>
#include <thread>

#include "crdt/base/result.h"

namespace node::bench {

// Whether the folder is on tmpfs or ramfs, where a durability benchmark is meaningless.
[[nodiscard]] bool is_in_memory(const std::filesystem::path& folder);

// A one-page file that is overwritten and synced, so that no sync has to allocate blocks. The
// destructor deletes the file.
class SyncedPage {
 public:
  [[nodiscard]] static crdt::Result<std::unique_ptr<SyncedPage>> make(
      const std::filesystem::path& folder);
  ~SyncedPage();
  SyncedPage(const SyncedPage&) = delete;
  SyncedPage& operator=(const SyncedPage&) = delete;

  [[nodiscard]] crdt::Result<void> write();

 private:
  explicit SyncedPage(std::filesystem::path path);

  std::filesystem::path path_;
  int descriptor_;
  char count_ = 0;
};

// Returns how many times per second a SyncedPage can be written.
[[nodiscard]] crdt::Result<double> fdatasync_per_second(const std::filesystem::path& folder,
                                                        std::chrono::milliseconds duration);

// Writes a SyncedPage every few milliseconds on its own thread. This shows whether a shared disk
// stalled during a measurement.
class SyncLatencyMonitor {
 public:
  [[nodiscard]] static crdt::Result<std::unique_ptr<SyncLatencyMonitor>> start(
      const std::filesystem::path& folder);
  ~SyncLatencyMonitor() { static_cast<void>(end()); }

  // Stops the thread. Returns the duration of the slowest sync, or an Error if one failed.
  crdt::Result<std::chrono::nanoseconds> end();

 private:
  explicit SyncLatencyMonitor(std::unique_ptr<SyncedPage> page);
  void run();

  std::unique_ptr<SyncedPage> page_;
  std::chrono::nanoseconds slowest_{0};
  crdt::Result<void> written_;
  std::atomic<bool> stopping_ = false;
  std::thread thread_;  // Last, because it uses the other members.
};

}  // namespace node::bench
