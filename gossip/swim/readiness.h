// Decides when this peer offers to own work that only one peer should do.
//
// The peer announces that it is ready once it has caught up. When it falls behind, for example
// because a link closed, it pauses at once but withdraws the announcement only after kGrace. The
// failure of one peer therefore does not move work between the survivors.
#pragma once

#include <chrono>
#include <optional>

#include "crdt/base/instant.h"

namespace gossip {

class Readiness {
 public:
  // Time for an absent neighbour to link, or to refute a suspicion, before it is ignored.
  static constexpr std::chrono::seconds kAbsentWait{2};
  // Time for an announcement to reach the previous owner before this peer starts working.
  static constexpr std::chrono::milliseconds kHandover{250};
  // Longer than the failure detector needs to suspect a peer whose link closed.
  static constexpr std::chrono::seconds kGrace{3};

  struct Observation {
    // The peer is a full member, is not stopping, and its store is complete.
    bool eligible = false;
    bool caught_up = false;     // It is synchronized with every neighbour that is alive.
    bool synchronized = false;  // It is synchronized with every neighbour.
  };

  void update(crdt::Instant now, const Observation& seen);

  // Whether other peers should count this one as a candidate owner.
  [[nodiscard]] bool announced() const { return announced_at_.has_value(); }
  // Whether this peer may do the work that it owns.
  [[nodiscard]] bool working() const { return working_; }
  // The next time at which update() can give a new result for the same observation.
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const { return wake_at_; }

 private:
  std::optional<crdt::Instant> caught_up_since_;
  std::optional<crdt::Instant> announced_at_;
  std::optional<crdt::Instant> behind_since_;
  std::optional<crdt::Instant> wake_at_;
  bool working_ = false;
};

}  // namespace gossip
