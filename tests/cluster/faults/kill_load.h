// Sends a thousand commands while the peer that receives them is killed repeatedly.
//
// run() sends, kills, restarts and waits for convergence. violations() checks the result. Tests
// with faulty disks use the same two methods to show that the check can fail.
//
// Not thread-safe. run() starts and joins its client threads.
#pragma once

#include <string>
#include <vector>

#include "tests/cluster/cluster.h"

namespace tests {

class KillLoad {
 public:
  static constexpr int kCommands = 1000;
  static constexpr int kKills = 50;

  struct Options {
    // Every nth kill hits all peers at once, as does a final one. 0 disables both.
    int all_every = 0;
  };

  explicit KillLoad(Options options) : options_(options) {}

  // Returns "" on success, or the reason for stopping.
  [[nodiscard]] std::string run();

  // Returns one message for each command that a peer omits or lists twice. After a successful
  // run(), every command has been acknowledged.
  [[nodiscard]] std::vector<std::string> violations();

 private:
  Options options_;
  LocalCluster cluster_ = start_listed();
};

}  // namespace tests
