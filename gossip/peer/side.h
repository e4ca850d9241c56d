// The part of the cluster that this node reaches.
#pragma once

#include <chrono>
#include <cstddef>

namespace gossip {

struct Side {
  // A link counts until a request has gone unanswered for this long.
  static constexpr std::chrono::seconds kSilenceMax{2};

  std::size_t members = 1;     // Includes this node, and no other that is still joining.
  std::size_t reached = 1;     // Includes this node.
  bool has_lowest_key = true;  // The member with the lowest public key is among those reached.

  // True on at most one side of a partition.
  [[nodiscard]] bool is_larger() const {
    return 2 * reached > members || (2 * reached == members && has_lowest_key);
  }
};

}  // namespace gossip
