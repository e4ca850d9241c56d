// Tells people in Slack when their shift begins and ends.
#pragma once

#include <optional>
#include <string>

#include "slack/features/paging/work/outboxes.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

class Handoffs {
 public:
  Handoffs(FeatureContext& context, Outboxes& outboxes);

  // For a change to the schedule or its overrides.
  void changed(const std::string& schedule) { queue_.wait_until(schedule, context_.now().steady); }
  [[nodiscard]] std::optional<crdt::Instant> tick();

 private:
  void examine(const std::string& name);

  FeatureContext& context_;
  Outboxes& outboxes_;
  work::KeyScan scan_;
  work::Queue<std::string> queue_;
};

}  // namespace slack::paging
