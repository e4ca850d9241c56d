#include "node/bench/load/disk.h"

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <string>
#include <utility>

#include "node/os/clock.h"

namespace node::bench {
namespace {

constexpr std::size_t kPageBytes = 4096;  // The write unit of LMDB and the disk.
constexpr std::chrono::milliseconds kSyncEvery{3};

crdt::Error cannot_write(const std::filesystem::path& path) {
  return crdt::Error("cannot write to " + path.string() + ": " + std::strerror(errno));
}

}  // namespace

bool is_in_memory(const std::filesystem::path& folder) {
  struct statfs disk{};
  if (::statfs(folder.c_str(), &disk) != 0) return false;
  return disk.f_type == TMPFS_MAGIC || disk.f_type == RAMFS_MAGIC;
}

SyncedPage::SyncedPage(std::filesystem::path path)
    : path_(std::move(path)),
      descriptor_(::open(path_.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600)) {}

SyncedPage::~SyncedPage() {
  if (descriptor_ >= 0) ::close(descriptor_);
  std::error_code ignored;
  std::filesystem::remove(path_, ignored);
}

crdt::Result<std::unique_ptr<SyncedPage>> SyncedPage::make(const std::filesystem::path& folder) {
  std::unique_ptr<SyncedPage> page(new SyncedPage(folder / "synced-page"));
  if (page->descriptor_ < 0) return cannot_write(folder);
  if (const auto written = page->write(); !written) return written.error();
  if (::fsync(page->descriptor_) != 0) return cannot_write(folder);
  return page;
}

crdt::Result<void> SyncedPage::write() {
  std::array<char, kPageBytes> page{};
  page.fill(++count_);
  if (::pwrite(descriptor_, page.data(), page.size(), 0) != static_cast<ssize_t>(page.size()) ||
      ::fdatasync(descriptor_) != 0) {
    return cannot_write(path_);
  }
  return {};
}

crdt::Result<double> fdatasync_per_second(const std::filesystem::path& folder,
                                          std::chrono::milliseconds duration) {
  const auto page = SyncedPage::make(folder);
  if (!page) return page.error();
  const crdt::Instant began = read_clock().steady;
  std::uint64_t count = 0;
  crdt::Instant now = began;
  for (; now < began + duration; now = read_clock().steady) {
    ++count;
    if (const auto written = (*page)->write(); !written) return written.error();
  }
  return static_cast<double>(count) / std::chrono::duration<double>(now - began).count();
}

SyncLatencyMonitor::SyncLatencyMonitor(std::unique_ptr<SyncedPage> page)
    : page_(std::move(page)), thread_([this] { run(); }) {}

crdt::Result<std::unique_ptr<SyncLatencyMonitor>> SyncLatencyMonitor::start(
    const std::filesystem::path& folder) {
  auto page = SyncedPage::make(folder);
  if (!page) return page.error();
  return std::unique_ptr<SyncLatencyMonitor>(new SyncLatencyMonitor(std::move(*page)));
}

crdt::Result<std::chrono::nanoseconds> SyncLatencyMonitor::end() {
  stopping_ = true;
  if (thread_.joinable()) thread_.join();
  if (!written_) return written_.error();
  return slowest_;
}

void SyncLatencyMonitor::run() {
  do {
    const crdt::Instant began = read_clock().steady;
    written_ = page_->write();
    if (!written_) return;
    slowest_ = std::max<std::chrono::nanoseconds>(slowest_, read_clock().steady - began);
    std::this_thread::sleep_for(kSyncEvery);
  } while (!stopping_);
}

}  // namespace node::bench
