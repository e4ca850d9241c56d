// Tells people without a Slack account when they get a role or a task, and passes other activities
// on to incident_words.h.
#pragma once

#include <optional>
#include <string>

#include "slack/features/paging/send/outboxes.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

class Appointments {
 public:
  Appointments(FeatureContext& context, Outboxes& outboxes)
      : context_(context),
        outboxes_(outboxes),
        queue_(context, {.items_per_pass = 8, .rests = true}) {}

  // For each record below documents::kActivityRecords that the log reports.
  void stored(std::string_view key, std::uint64_t row);
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const { return queue_.oldest_row(); }
  [[nodiscard]] std::optional<crdt::Instant> tick();

 private:
  void announce(const std::string& key);

  FeatureContext& context_;
  Outboxes& outboxes_;
  work::Queue<std::string> queue_;  // Keys of records.
};

}  // namespace slack::paging
