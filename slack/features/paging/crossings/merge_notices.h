// Follows up on concurrent changes to an incident. It applies the commands that missed a change,
// and sends the merge report to the people concerned who have no Slack account.
#pragma once

#include <optional>

#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/features/paging/send/outboxes.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

class MergeWatch {
 public:
  MergeWatch(FeatureContext& context, Outboxes& outboxes);

  void changed(const ChannelId& id, std::uint64_t row);
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const { return reports_.oldest_row(); }
  [[nodiscard]] std::optional<crdt::Instant> tick();

 private:
  void catch_up(const ChannelId& id);
  void report(const ChannelId& id);

  FeatureContext& context_;
  Outboxes& outboxes_;
  work::Queue<ChannelId> writes_;
  work::Queue<ChannelId> reports_;
};

}  // namespace slack::paging
