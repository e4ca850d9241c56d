// Identifies one TCP connection between two peers. A process never reuses an id.
#pragma once

#include <compare>
#include <cstdint>

namespace gossip {

struct LinkId {
  std::uint64_t value = 0;

  auto operator<=>(const LinkId&) const = default;
};

}  // namespace gossip
