// Decides whether an event came after an endpoint's subscription began.
//
// A slow clock can date a new event before the subscription. The log tells the difference: once
// this peer has both the subscription and the data of the other peers, every further event is new.
#pragma once

#include <cstdint>
#include <optional>
#include <tuple>

#include "slack/features/webhooks/ledger.h"

namespace slack::webhooks {

class SubscriptionStart {
 public:
  // Call until it returns true, and again when the subscription changes. `ready` means that the
  // peer has the data of the others. The position is kept in the local rows.
  [[nodiscard]] bool settle(FeatureContext& context, const Subscription& subscription, bool ready);

  // `since` is the subscription's time for the event's type, and `row` the event's log row.
  [[nodiscard]] bool precedes(crdt::WallTime since, crdt::WallTime event, std::uint64_t row) const;

 private:
  struct Position {
    crdt::WallTime since;  // The latest time of the subscription that it is for.
    std::uint64_t row = 0;

    static auto fields(auto& self) { return std::tie(self.since, self.row); }
  };

  std::optional<Position> position_;  // Absent until it is loaded.
};

}  // namespace slack::webhooks
