// The links between numbered peers, and their faults. Each peer dials each other peer through its
// own lane of a relay. Not thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "node/demo/harness/relay.h"

namespace node::cli {

class PeerLinks {
 public:
  explicit PeerLinks(const crdt::Rng::Seed& seed) : relay_(seed) {}

  // Returns the port that `from` must dial to reach `to`, which listens on `to_port`. The other
  // methods REQUIRE that both directions are open.
  [[nodiscard]] crdt::Result<std::uint16_t> open(int from, int to, std::uint16_t to_port);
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

  void set_cut(int a, int b, bool cut);
  void set_isolated(int peer, bool isolated);
  void update_lanes(int a, int b);

  Relay relay_;
  std::map<std::pair<int, int>, Direction> directions_;  // By sender and receiver.
};

}  // namespace node::cli
