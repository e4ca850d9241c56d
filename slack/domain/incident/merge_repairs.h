// Repairs an incident after concurrent changes have met. It applies the commands that missed a
// change, and derives the effects of playbooks again from the merged state.
#pragma once

#include <cstdint>
#include <optional>

#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"

namespace slack::incident {

class MergeRepairs final : public work::Worker {
 public:
  explicit MergeRepairs(FeatureContext& context)
      : context_(context),
        first_(context, {.items_per_pass = 8, .rests = true}),
        all_(context, {.items_per_pass = 8, .rests = true}) {}

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override {
    return all_.oldest_row();
  }

 private:
  void repair(const ChannelId& id);

  FeatureContext& context_;
  work::Queue<ChannelId> first_;  // One peer repairs these.
  work::Queue<ChannelId> all_;    // The others follow, and normally find nothing to do.
};

}  // namespace slack::incident
