// Decides when a peer repeats the merge of a channel's incidents.
//
// The owner merges at once. A merge is needed most after a partition, when there may briefly be no
// owner, so the other peers follow later and normally find nothing left to copy.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>

#include "slack/incident/links/links.h"

namespace slack::incident {

class MergeQueue {
 public:
  static constexpr std::chrono::seconds kOwnerWait{10};

  void add(FeatureContext& context, const std::string& channel) {
    if (context.owns(std::string(kLinkKeyPrefix) + channel)) return merge_linked(context, channel);
    due_.emplace(context.now().steady + kOwnerWait, channel);
  }

  // Does at most one merge, and returns when to call it again.
  [[nodiscard]] std::optional<crdt::Instant> tick(FeatureContext& context) {
    if (!due_.empty() && due_.begin()->first <= context.now().steady) {
      merge_linked(context, due_.extract(due_.begin()).mapped());
    }
    return due_.empty() ? std::nullopt : std::optional(due_.begin()->first);
  }

 private:
  std::multimap<crdt::Instant, std::string> due_;  // By time: the channel.
};

}  // namespace slack::incident
