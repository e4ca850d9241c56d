// What the disk beneath a benchmark does by itself: the figures of whoever waits for it follow.
//
// Errors   a folder that cannot be written to is an Error.
#pragma once

#include <atomic>
#include <chrono>
#include <filesystem>
#include <memory>
#include <thread>

#include "crdt/base/result.h"

namespace node::bench {

// Whether a folder is on a disk at all: on a tmpfs, a benchmark of durability means nothing.
[[nodiscard]] bool is_in_memory(const std::filesystem::path& folder);

// A file of one page that is overwritten and synced, so that no sync has to allocate. It is gone
// with this object.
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

// How often a second that can be done.
[[nodiscard]] crdt::Result<double> fdatasync_per_second(const std::filesystem::path& folder,
                                                        std::chrono::milliseconds duration);

// Does it every few milliseconds beside what is measured, from a thread of its own: a disk that
// others use, too, stands still now and then, whoever asks.
class SyncLatencyMonitor {
 public:
  [[nodiscard]] static crdt::Result<std::unique_ptr<SyncLatencyMonitor>> start(
      const std::filesystem::path& folder);
  ~SyncLatencyMonitor() { static_cast<void>(end()); }

  // How long the slowest sync since the start took; an Error where one failed.
  crdt::Result<std::chrono::nanoseconds> end();

 private:
  explicit SyncLatencyMonitor(std::unique_ptr<SyncedPage> page);
  void run();

  std::unique_ptr<SyncedPage> page_;
  std::chrono::nanoseconds slowest_{0};
  crdt::Result<void> written_;
  std::atomic<bool> stopping_ = false;
  std::thread thread_;  // Last: it uses all of them.
};

}  // namespace node::bench
