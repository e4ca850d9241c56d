#include "tests/cluster/faults/peer_faults.h"

#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>

#include <cstdlib>
#include <fstream>
#include <iterator>
#include <utility>

namespace tests {
namespace {

namespace fs = std::filesystem;

constexpr const char* kStrace = "/usr/bin/strace";
constexpr std::chrono::milliseconds kPollEvery{5};  // The polling interval.

// Finds the multi-threaded libfaketime in the usual locations.
std::string fake_clock_library() {
  for (const char* folder : {"/usr/lib/x86_64-linux-gnu/faketime/", "/usr/lib64/faketime/",
                             "/usr/lib/aarch64-linux-gnu/faketime/", "/usr/lib/faketime/"}) {
    const std::string path = std::string(folder) + "libfaketimeMT.so.1";
    if (fs::exists(path)) return path;
  }
  return {};
}

// Returns a command prefix that makes a process read its clock offset, such as "+30" seconds, from
// `file`. The standard allocators are preloaded to displace jemalloc, which reads the clock before
// libfaketime is ready and deadlocks.
std::vector<std::string> with_clock(const fs::path& file) {
  return {"/usr/bin/env", "LD_PRELOAD=" + fake_clock_library() + " libstdc++.so.6 libc.so.6",
          "FAKETIME_TIMESTAMP_FILE=" + file.string(), "FAKETIME_NO_CACHE=1",
          "FAKETIME_DONT_FAKE_MONOTONIC=1"};
}

std::string why_no_fake_clock() {
  if (tests::power_loss_shim().empty()) {
    return "a sanitizer's runtime lets nothing be preloaded before it";
  }
  if (fake_clock_library().empty()) return "no libfaketime";
  std::vector<std::string> command = with_clock("/nowhere");
  command.insert(command.end(), {tests::muster_binary(), "--version"});
  auto process = node::ChildProcess::start(command, "/dev/null");
  const bool works =
      process && process->wait(std::chrono::seconds(3)) && process->ending() == "exit code 0";
  return works ? std::string() : "a libfaketime that does not live with this build";
}

bool has_own_disk(const LocalPeer& peer) {
  struct stat folder{};
  struct stat store{};
  return ::stat(peer.folder().c_str(), &folder) == 0 && ::stat(peer.store().c_str(), &store) == 0 &&
         folder.st_dev != store.st_dev;
}

void restart_with_reserve(LocalPeer& peer, std::uint64_t bytes) {
  peer.kill();
  peer.merge_settings({{"store", {{"disk_reserve_bytes", bytes}}}}).value();
  peer.start().value();
}

bool is_traced(pid_t pid) {
  std::ifstream file("/proc/" + std::to_string(pid) + "/status");
  const std::string text(std::istreambuf_iterator<char>(file), {});
  return !text.contains("TracerPid:\t0\n");
}

// Makes every fdatasync of the process fail with an I/O error while the returned tracer runs.
crdt::Result<node::ChildProcess> break_syncs_of(pid_t pid) {
  auto tracer =
      node::ChildProcess::start({kStrace, "-f", "-qq", "-o", "/dev/null", "-p", std::to_string(pid),
                                 "-e", "trace=fdatasync", "-e", "inject=fdatasync:error=EIO"},
                                "/dev/null");
  if (tracer)
    poll_until([&] { return is_traced(pid) || !tracer->running(); }, kPollEvery, kClusterPatience);
  if (!tracer || is_traced(pid)) return tracer;
  return crdt::Error("a strace that may not attach");
}

std::string why_no_io_errors() {
  if (!fs::exists(kStrace)) return "no strace";
  auto sleeper = node::ChildProcess::start({"/bin/sleep", "60"}, "/dev/null");
  if (!sleeper) return sleeper.error().message;
  const auto tracer = break_syncs_of(sleeper->pid());
  return tracer ? std::string() : tracer.error().message;
}

}  // namespace

std::string missing_support(FaultKind kind) {
  if (kind == FaultKind::kClock) {
    static const std::string kWhy = why_no_fake_clock();
    return kWhy;
  }
  if (kind == FaultKind::kIoError) {
    static const std::string kWhy = why_no_io_errors();
    return kWhy;
  }
  return {};
}

SmallDisk::SmallDisk(const LocalPeer& peer) : store_(peer.store()) {
  fs::create_directories(store_);
  if (::unshare(CLONE_NEWNS) != 0) return;
  if (::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0) return;
  // Several times the store of one run.
  ::mount("tmpfs", store_.c_str(), "tmpfs", 0, "mode=0700,size=96m");
}

SmallDisk::~SmallDisk() { ::umount2(store_.c_str(), MNT_DETACH); }

void fill_disk(LocalPeer& peer) {
  constexpr std::uint64_t kNeverFree = std::uint64_t{1} << 44;  // The largest valid reserve.
  std::ofstream filler(peer.store() / "filler");  // Even if it stays empty, free_disk() needs it.
  if (!filler) throw std::runtime_error("cannot fill the disk of " + peer.name());
  if (!has_own_disk(peer)) return restart_with_reserve(peer, kNeverFree);
  const std::string block(64 << 10, 'x');
  while (filler << block) continue;
}

void free_disk(LocalPeer& peer) {
  if (fs::remove(peer.store() / "filler") && !has_own_disk(peer)) restart_with_reserve(peer, 0);
}

std::optional<node::ChildProcess> break_syncs(LocalPeer& peer) {
  if (!peer.running()) return std::nullopt;
  auto tracer = break_syncs_of(peer.pid());
  if (!tracer && !peer.running()) return std::nullopt;  // Another fault has ended the process.
  return std::move(tracer).value();
}

void use_fake_clock(LocalPeer& peer) {
  // A test that sets LD_PRELOAD needs its library in every peer.
  if (std::getenv("LD_PRELOAD") != nullptr || !missing_support(FaultKind::kClock).empty()) return;
  step_clock(peer, std::chrono::seconds(0));
  peer.launcher = with_clock(peer.file("clock"));
}

void step_clock(const LocalPeer& peer, std::chrono::seconds ahead) {
  const std::string offset = (ahead.count() < 0 ? "" : "+") + std::to_string(ahead.count());
  node::replace_file(peer.file("clock"), offset + "\n").value();
}

}  // namespace tests
