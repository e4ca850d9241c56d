// Tells a team ahead that a schedule runs out, as one that was imported as a list of shifts does.
//
// The document "paging/ends" has a path for each such schedule, with its end and the time of the
// notice. Each peer waits longer than the one before it, and so normally finds that stored.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "slack/features/paging/send/outboxes.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

class ScheduleEnds {
 public:
  ScheduleEnds(FeatureContext& context, Outboxes& outboxes);

  // Call it for each schedule after the start, and whenever its shifts may have changed.
  void examine_later(const std::string& schedule, crdt::WallClock::duration delay);
  [[nodiscard]] std::optional<crdt::Instant> tick();

 private:
  void examine(const std::string& name);

  FeatureContext& context_;
  Outboxes& outboxes_;
  work::Queue<std::string> schedules_;
};

}  // namespace slack::paging
