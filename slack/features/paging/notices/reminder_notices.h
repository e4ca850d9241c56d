// Sends the reminders of incidents to people who have no Slack account.
//
// Slack repeats a reminder in the channel. A personal notice interrupts more, so each is sent once.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "slack/features/paging/notices/incident_words.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/work/key_scan.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

class ReminderNotices {
 public:
  ReminderNotices(FeatureContext& context, Outboxes& outboxes);

  void changed(const ChannelId& id);
  // Reads all incidents again. It also does that at the start.
  void settings_changed() { scan_ = work::KeyScan(documents::kIncident.prefix); }
  [[nodiscard]] std::optional<crdt::Instant> tick();

 private:
  [[nodiscard]] bool has_people_without_slack();
  // Returns whether `time` has come. Otherwise the item waits for it.
  template <class Key>
  [[nodiscard]] bool reached(work::Queue<Key>& queue, const Key& key, crdt::WallTime time);
  void examine(const ChannelId& id);
  void remind_of_postmortem(const ChannelId& id, const Followers& followers, crdt::WallTime due);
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
