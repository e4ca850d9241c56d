// Asks Slack about one incident's channel after another, to make up for events that never arrived.
//
// Open incidents take turns with the rest, so they are checked often however long the history is.
// Only a workspace's owner calls Slack, and nothing is written unless a fact has changed.
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>

#include "slack/workspace/chat/notify/channel_facts.h"
#include "slack/workspace/chat/notify/shared.h"

namespace slack::chat {

class ChannelSweep {
 public:
  // The shortest times between the starts of two rounds.
  static constexpr std::chrono::seconds kOpenEvery{60};
  static constexpr std::chrono::minutes kAllEvery{10};
  // Leaves more than half of the rate limit to urgent lookups.
  static constexpr std::chrono::seconds kCallEvery{3};

  ChannelSweep(FeatureContext& context, Shared& shared);

  // Returns when to call it again.
  [[nodiscard]] std::optional<crdt::Instant> tick();

 private:
  struct Round {
    crdt::Instant next_start;
    std::optional<std::string> last_key{};  // Set while the round is under way.
  };

  // Returns the next incident of the round, or nothing while the round rests.
  [[nodiscard]] std::optional<ChannelId> advance(Round& round, bool only_open);
  void check(const ChannelId& id);
  void list_members(const std::string& installation, const std::shared_ptr<MemberListing>& listing);

  FeatureContext& context_;
  Shared& shared_;
  Round open_;
  Round all_;
  bool open_turn_ = false;
  crdt::Instant next_step_;
};

}  // namespace slack::chat
