// The links between numbered peers, and their faults. The connections from one peer to another pass
// through their own lane of a relay.
//
// Listed peers dial their lanes. A roster has only one address for each peer, so all others dial
// its entrance, and the relay chooses the lane by the calling process. Not thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "node/demo/harness/relay.h"

namespace node::cli {

class PeerLinks {
 public:
  explicit PeerLinks(const crdt::Rng::Seed& seed) : relay_(seed) {}

  // Adds the next peer, which listens on `port`.
  [[nodiscard]] crdt::Result<void> add(std::uint16_t port);
  // These two return a port to dial.
  [[nodiscard]] std::uint16_t lane(int from, int to) const {
    return directions_.at({from, to}).lane;
  }
  [[nodiscard]] std::uint16_t entrance(int to) const { return ends_.at(to).entrance; }
  // While a peer starts, its process is not known yet, and must be Relay::kOtherProcesses.
  void set_process(int peer, pid_t process);
  void retarget(int to, std::uint16_t to_port);

  // A cut resets the connections of both directions.
  void cut(int a, int b) { set_cut(a, b, true); }
  void heal(int a, int b) { set_cut(a, b, false); }
  [[nodiscard]] bool is_cut(int a, int b) const { return a != b && directions_.at({a, b}).cut; }

  // Cuts or heals all links of the peer.
  void isolate(int peer) { set_isolated(peer, true); }
  void rejoin(int peer) { set_isolated(peer, false); }

  // Affects the bytes that `from` sends to `to`, whichever of them has dialed.
  void set_faults(int from, int to, const LaneFaults& faults);

  // Ends every cut and every other fault.
  void heal_all();

  [[nodiscard]] std::uint64_t resets_drawn() const { return relay_.resets_drawn(); }

 private:
  struct Direction {
    std::uint16_t lane = 0;
    LaneFaults faults;
    bool cut = false;
  };

  struct End {
    std::uint16_t port = 0;
    std::uint16_t entrance = 0;
    std::optional<pid_t> process{};
  };

  void set_cut(int a, int b, bool cut);
  void set_isolated(int peer, bool isolated);
  void update_lanes(int a, int b);

  Relay relay_;
  std::map<int, End> ends_;                              // By peer.
  std::map<std::pair<int, int>, Direction> directions_;  // By sender and receiver.
};

}  // namespace node::cli
