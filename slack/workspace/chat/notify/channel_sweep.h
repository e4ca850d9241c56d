// Asks Slack about one incident's channel after another, to make up for events that never arrived.
//
// Open incidents are checked in frequent rounds, of which a quiet one skips some. A closed one is
// checked less often as it ages. A round through all incidents follows whenever events may have
// been missed. Only a workspace's owner calls Slack, and nothing is written unless a fact has
// changed. See docs/design/security.md.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "slack/runtime/feature/worker.h"
#include "slack/workspace/chat/notify/channel_facts.h"
#include "slack/workspace/chat/notify/shared.h"

namespace slack::chat {

class ChannelSweep final : public work::Worker {
 public:
  // The shortest times between the starts of two rounds.
  static constexpr std::chrono::seconds kOpenEvery{60};
  static constexpr std::chrono::minutes kAllEvery{10};
  // Leaves more than half of the rate limit to urgent lookups.
  static constexpr std::chrono::seconds kCallEvery{3};
  // Outside a round: for the calls about all closed incidents, and for each of them at the most.
  static constexpr std::chrono::minutes kClosedCallEvery{1};
  static constexpr std::chrono::hours kClosedEveryMax{24};

  ChannelSweep(FeatureContext& context, Shared& shared) : context_(context), shared_(shared) {}

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // Each start begins a round of all incidents.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

 private:
  struct Round {
    crdt::Instant next_start;
    std::optional<std::string> last_key{};  // Set while the round is under way.
  };

  struct Quiet {
    crdt::Instant since;
    crdt::Instant skips_until;
  };

  // Returns whether this round checks the open incident, and then plans the next one that does.
  bool takes_turn(const ChannelId& id);
  // These return the next incident to check, or nothing if none is due.
  [[nodiscard]] std::optional<ChannelId> next_open();
  [[nodiscard]] std::optional<ChannelId> next_of_all();
  [[nodiscard]] std::optional<ChannelId> next_closed();
  [[nodiscard]] crdt::Instant closed_due_at() const;

  void plan_check(const ChannelId& id, crdt::Instant time);
  void plan_round_of_all();
  // Whether this peer calls Slack for the workspace.
  bool is_owner(const std::string& installation);
  void check(const ChannelId& id);
  void take_info(const ChannelId& id, const ChannelId& address, LookupCause cause,
                 const crdt::VersionVector& start, const ApiOutcome& outcome);
  void list_members(const std::string& installation, const std::shared_ptr<MemberListing>& listing,
                    LookupCause cause);
  void count_call(LookupCause cause);

  FeatureContext& context_;
  Shared& shared_;
  Round open_;
  Round all_;
  crdt::Instant all_rests_until_ = crdt::Instant::min();
  std::map<ChannelId, Quiet> quiet_;  // The open incidents that have not changed since a round.
  // The next check of each closed incident, by incident and by time.
  std::map<ChannelId, crdt::Instant> planned_;
  std::set<std::pair<crdt::Instant, ChannelId>> due_;
  crdt::Instant closed_rests_until_ = crdt::Instant::min();
  std::map<std::string, bool> was_owner_;  // By installation.
  bool open_turn_ = false;
  crdt::Instant next_step_;
  bool has_started_ = false;
};

}  // namespace slack::chat
