// Carries the notices of each request to the people who have no Slack account.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "slack/features/paging/send/outboxes.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

class ActivityNotices final : public work::Worker {
 public:
  ActivityNotices(FeatureContext& context, Outboxes& outboxes)
      : context_(context),
        outboxes_(outboxes),
        queue_(context, {.items_per_pass = 8, .rests = true}) {}

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override {
    return queue_.oldest_row();
  }

 private:
  void examine(const std::string& key);

  FeatureContext& context_;
  Outboxes& outboxes_;
  work::Queue<std::string> queue_;  // Keys of records.
};

}  // namespace slack::paging
