// Fills an endpoint's outbox from the activities that the replication log reports.
//
// Most messages come straight from an activity. Two kinds need a *review* of the history:
// follow-ups, and the events that a channel had before this peer knew it as a declared incident.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "slack/webhooks/pipeline.h"
#include "slack/work/schedule.h"

namespace slack::webhooks {

class Collector {
 public:
  explicit Collector(Pipeline& pipeline) : pipeline_(pipeline) {}

  // `key` is that of an incident's timeline record. Returns false to get it again later.
  bool collect(std::string_view key, std::uint64_t row);
  // Runs the reviews that are due. Returns the next deadline.
  [[nodiscard]] std::optional<crdt::Instant> tick();

  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const;

 private:
  struct Review {
    std::uint64_t row = 0;
    // The time of a declaration or resolution, which may have arrived before its document.
    std::optional<crdt::WallTime> milestone{};
  };

  void request_review(const ChannelId& id, const Activity& activity, std::uint64_t row);
  // Returns false if the review has to be repeated.
  [[nodiscard]] bool review(const ChannelId& id, const Review& review);
  // Whether the endpoint may ever get the events of this document.
  [[nodiscard]] bool admits(const ChannelId& id, const crdt::Document& document) const;
  void queue(std::vector<Message> messages, std::uint64_t row);

  Pipeline& pipeline_;
  std::map<ChannelId, Review> reviews_;
  work::Schedule<ChannelId> schedule_;
};

}  // namespace slack::webhooks
