// Faults of a real peer's disk and clock. Callers must not inject a fault for which
// missing_support() returns a reason. Failures throw.
#pragma once

#include <chrono>
#include <filesystem>
#include <optional>
#include <string>

#include "tests/cluster/cluster.h"

namespace tests {

enum class FaultKind { kCut, kOneWay, kSlow, kLossy, kKill, kStop, kDiskFull, kIoError, kClock };

// Returns why this machine cannot inject the fault, such as "no strace", or "" if it can.
[[nodiscard]] std::string missing_support(FaultKind kind);

// Puts a new peer's store on a small tmpfs, if one can be mounted. Only the calling thread and its
// children see the mount, so that it cannot outlive the test.
class SmallDisk {
 public:
  explicit SmallDisk(const LocalPeer& peer);
  ~SmallDisk();
  SmallDisk(const SmallDisk&) = delete;
  SmallDisk& operator=(const SmallDisk&) = delete;

 private:
  std::filesystem::path store_;
};

// Without a SmallDisk, these restart the peer with an unsatisfiable disk reserve, and with none.
void fill_disk(LocalPeer& peer);
void free_disk(LocalPeer& peer);

// Every fdatasync of the peer fails with EIO until the returned process is stopped. Returns nothing
// if the peer is down.
[[nodiscard]] std::optional<node::ChildProcess> break_syncs(LocalPeer& peer);

// From its next start, the peer runs under libfaketime and with another allocator, if possible.
void use_fake_clock(LocalPeer& peer);
// Has no effect without use_fake_clock().
void step_clock(const LocalPeer& peer, std::chrono::seconds ahead);

}  // namespace tests
