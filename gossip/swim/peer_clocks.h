// Compares this node's wall clock with those that other members send in their SWIM messages.
//
// A message can only be late, so the best of a member's recent samples is the one that is furthest
// ahead. Samples are kept against the monotonic clock, so a correction of the local wall clock
// takes effect at once.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>

#include "crdt/base/instant.h"
#include "gossip/protocol/member.h"

namespace gossip {

// Clocks that differ by less than this count as equal. Network delays stay well below it.
inline constexpr std::chrono::seconds kClockTolerance{5};

class PeerClocks {
 public:
  static constexpr std::size_t kSamplesMax = 4;  // Per member.
  // How long a member's last sample stays valid.
  static constexpr std::chrono::minutes kKnownFor{10};

  // Returns the value for Swim::clock_ms.
  [[nodiscard]] static std::uint64_t encode(crdt::WallTime wall);

  void add(crdt::Instant now, MemberId member, std::uint64_t clock_ms);
  void remove(MemberId member) { members_.erase(member); }

  // Returns how far the member's clock is ahead of this node's, or nothing if that is unknown.
  [[nodiscard]] std::optional<std::chrono::milliseconds> ahead(const crdt::Now& now,
                                                               MemberId member) const;
  // Returns how far this node's clock is ahead of those of a majority of the `cluster_size`
  // members. Returns zero unless a majority differs from it in one direction by more than
  // kClockTolerance.
  [[nodiscard]] std::chrono::milliseconds own_error(const crdt::Now& now,
                                                    std::size_t cluster_size) const;

 private:
  struct Samples {
    // The member's wall time minus the local monotonic time.
    std::deque<std::chrono::milliseconds> offsets;
    crdt::Instant last;
  };

  std::map<MemberId, Samples> members_;
};

}  // namespace gossip
