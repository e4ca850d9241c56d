// A TCP relay on loopback that can delay, hold, reset or refuse traffic. The demo cuts links with
// it, and the cluster tests inject network faults.
//
// A lane is one listening port that leads to one target port. Bytes keep their order within a
// connection, but not between connections. The relay runs its own thread, and each method returns
// after its change has taken effect.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>

#include "crdt/base/result.h"
#include "crdt/base/rng.h"

namespace node::cli {

// The faults of one direction of a lane.
struct LaneFaults {
  std::chrono::milliseconds delay{0};
  std::chrono::milliseconds jitter{0};  // The largest random delay that is added to each read.
  int resets_per_mille = 0;  // The chance that a read resets the connection, as heavy loss would.
  bool held = false;         // Buffers all bytes until it is cleared.
};

struct LaneState {
  LaneFaults forward{};   // From the side that connected.
  LaneFaults back{};      // To the side that connected.
  bool cut = false;       // Resets open connections and new ones, as a firewall would.
  bool refusing = false;  // Like `cut`, but connect() fails, so a client knows it sent nothing.
};

class Relay {
 public:
  // For each direction of a connection. Above this the relay stops reading, which slows the sender.
  static constexpr std::size_t kWaitingBytesMax = 256 << 10;  // About a socket's buffers on a WAN.

  // `seed` determines jitter and random resets.
  explicit Relay(const crdt::Rng::Seed& seed = {});
  ~Relay();  // Closes all lanes and connections.

  Relay(const Relay&) = delete;
  Relay& operator=(const Relay&) = delete;

  // Opens a lane to a loopback port. Returns the port to connect to, which identifies the lane.
  [[nodiscard]] crdt::Result<std::uint16_t> open(std::uint16_t to_port);

  // Sends the lane's new connections to another port.
  void retarget(std::uint16_t lane, std::uint16_t to_port);

  // Hands the lane's new connections to other lanes, by the process that has connected. The entry
  // of kOtherProcesses applies to all that have none. Without it, they stay in this lane.
  static constexpr pid_t kOtherProcesses = 0;
  void divert(std::uint16_t lane, const std::map<pid_t, std::uint16_t>& lanes);

  // Also applies to the lane's open connections.
  void set(std::uint16_t lane, const LaneState& state);

  // Counts the resets that Passage::resets_per_mille caused.
  [[nodiscard]] std::uint64_t resets_drawn() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace node::cli
