// The in-memory state that the incident features of one replica share.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "slack/domain/alert/own_pages.h"
#include "slack/domain/incident/fold/stats_source.h"
#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/runtime/work/queue.h"
#include "slack/workspace/chat/notify/channel_backlog.h"
#include "slack/workspace/chat/scope.h"

namespace slack::chat {

// Lists the incidents that are open, have assigned open tasks, or may soon need a reminder of their
// postmortem. It is rebuilt at startup.
class Directory {
 public:
  struct Entry {
    std::string channel;
    bool open = false;
    std::vector<std::uint32_t> assignees;  // Hashes, to save memory.

    // Can be true by a hash collision.
    [[nodiscard]] bool may_have(std::string_view user) const;
  };

  void update(const ChannelId& id, const crdt::Document& document, const Incident& incident,
              const StatusSet& statuses, crdt::WallTime now);
  [[nodiscard]] const std::map<ChannelId, Entry>& entries() const { return entries_; }

  bool is_complete = false;  // Unset while the incidents are being scanned.

 private:
  std::map<ChannelId, Entry> entries_;
};

// Remembers Slack's answers to one kind of question for a minute.
template <class Key>
class RecentAnswers {
 public:
  static constexpr std::chrono::seconds kValidFor{60};

  // Returns nothing if Slack has to be asked.
  [[nodiscard]] std::optional<bool> find(const Key& key, crdt::Instant now) const {
    const auto found = known_.find(key);
    if (found == known_.end() || found->second.second <= now) return std::nullopt;
    return found->second.first;
  }
  void store(const Key& key, crdt::Instant now, bool answer) {
    // Slack's rate limit keeps the number of valid entries small.
    std::erase_if(known_, [&](const auto& entry) { return entry.second.second <= now; });
    known_[key] = {answer, now + kValidFor};
  }
  void forget(const Key& key) { known_.erase(key); }

 private:
  std::map<Key, std::pair<bool, crdt::Instant>> known_;  // With the time at which each expires.
};

// Whether a channel is public.
class Visibility : public RecentAnswers<ChannelId> {
 public:
  // Takes the result of conversations.info. A refusal counts as not public.
  void learn(const ChannelId& channel, crdt::Instant now, const ApiOutcome& outcome);
};

struct Shared {
  bool calls_slack = false;  // Whether this peer runs the notice feature.
  Directory directory;
  Visibility visibility;
  // Whether a user is a guest or from another organization, by installation and user.
  RecentAnswers<std::pair<std::string, std::string>> outsiders;
  ChannelBacklog waiting_channels;
  std::optional<work::Queue<std::string>> merges;  // Channels. The notice feature runs it.
  StatsSource* stats = nullptr;  // Owned by the model feature, if this replica runs it.
  std::shared_ptr<alerts::PageDirectory> pages = std::make_shared<alerts::PageDirectory>();
};

}  // namespace slack::chat
