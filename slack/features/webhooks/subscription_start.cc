#include "slack/features/webhooks/subscription_start.h"

#include <algorithm>

#include "slack/runtime/feature/clock_error.h"
#include "slack/runtime/feature/packed.h"

namespace slack::webhooks {

bool SubscriptionStart::settle(FeatureContext& context, const Subscription& subscription,
                               bool ready) {
  constexpr std::string_view kStartRow = "start";
  if (!position_) {
    const auto stored = context.local_rows().get(kStartRow);
    position_ = unpack<Position>(stored ? stored->value_or("") : "");
  }
  crdt::WallTime latest;
  for (const auto& [type, since] : subscription) latest = std::max(latest, since);
  if (ready && latest > position_->since) {
    position_ = {latest, context.log_head()};
    context.local_rows().put(kStartRow, pack(*position_));
  }
  return latest <= position_->since;
}

bool SubscriptionStart::precedes(crdt::WallTime since, crdt::WallTime event,
                                 std::uint64_t row) const {
  // The limit keeps an import from sending old history.
  const bool arrived_later = position_ && since <= position_->since && row > position_->row;
  return event >= (arrived_later ? since - kClockErrorMax : since);
}

}  // namespace slack::webhooks
