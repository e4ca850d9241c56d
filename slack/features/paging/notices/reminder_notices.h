// Carries the reminders of incidents to the people who have no Slack account.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/features/paging/send/outboxes.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/key_scan.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

class ReminderNotices final : public work::Worker {
 public:
  ReminderNotices(FeatureContext& context, Outboxes& outboxes);

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // After a start, it reads all incidents.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

 private:
  [[nodiscard]] bool has_people_without_slack();
  // Returns whether `time` has come. Otherwise the item waits for it.
  template <class Key>
  [[nodiscard]] bool reached(work::Queue<Key>& queue, const Key& key, crdt::WallTime time);
  void examine(const ChannelId& id);
  void remind_of_follow_ups(const std::string& user);

  FeatureContext& context_;
  Outboxes& outboxes_;
  work::KeyScan scan_{documents::kIncident.prefix};
  crdt::Instant scan_at_;
  work::Queue<ChannelId> incidents_;
  work::Queue<std::string> owners_;                        // Of follow-ups.
  std::map<std::string, std::set<ChannelId>> follow_ups_;  // By owner. Some may have ended.
};

}  // namespace slack::paging
