// Fills an endpoint's outbox from the activities that the replication log reports.
//
// Most messages come straight from an activity. Two kinds need a *review* of the history:
// follow-ups, and the events that a channel had before this peer knew it as a declared incident.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "slack/features/webhooks/pipeline.h"
#include "slack/runtime/work/queue.h"

namespace slack::webhooks {

class Collector {
 public:
  explicit Collector(Pipeline& pipeline)
      : pipeline_(pipeline), reviews_(pipeline.context, {.size_max = pipeline.policy.waiting}) {}

  // `key` is that of an incident's timeline record. Returns false to get it again later.
  bool collect(std::string_view key, std::uint64_t row);
  // Runs the reviews that are due. Returns the next deadline.
  [[nodiscard]] std::optional<crdt::Instant> tick();

  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const;

 private:
  // The time of a declaration or resolution, which may have arrived before its document.
  using Milestone = std::optional<crdt::WallTime>;

  void request_review(const ChannelId& id, const Activity& activity, std::uint64_t row);
  // Returns false if the review has to be repeated.
  [[nodiscard]] bool review(const ChannelId& id);
  // Whether the endpoint may ever get the events of this document.
  [[nodiscard]] bool admits(const ChannelId& id, const crdt::Document& document) const;
  // Queues the messages that the subscription covers. `trigger` is the time of the activity in the
  // log row `row`.
  void queue(std::vector<Message> messages, std::uint64_t row, crdt::WallTime trigger);

  Pipeline& pipeline_;
  work::Queue<ChannelId, Milestone> reviews_;
};

}  // namespace slack::webhooks
