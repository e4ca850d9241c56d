// The in-memory state that the incident features of one replica share.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "slack/chat/notify/channel_backlog.h"
#include "slack/chat/scope.h"
#include "slack/incident/fold/stats_source.h"
#include "slack/incident/links/links.h"
#include "slack/incident/model/incident.h"
#include "slack/incident/settings/store.h"
#include "slack/work/queue.h"

namespace slack::chat {

// Lists the incidents that are open or have assigned open tasks. It is rebuilt at startup.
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
              const StatusSet& statuses);
  [[nodiscard]] const std::map<ChannelId, Entry>& entries() const { return entries_; }

 private:
  std::map<ChannelId, Entry> entries_;
};

// Remembers for a short time which channels Slack has said are public.
class Visibility {
 public:
  static constexpr std::chrono::seconds kValidFor{60};

  // Returns nothing if Slack has to be asked.
  [[nodiscard]] std::optional<bool> is_public(const ChannelId& channel, crdt::Instant now) const;
  // Takes the result of conversations.info. A refusal counts as not public.
  void learn(const ChannelId& channel, crdt::Instant now, const ApiOutcome& outcome);
  void forget(const ChannelId& channel) { known_.erase(channel); }

 private:
  std::map<ChannelId, std::pair<bool, crdt::Instant>> known_;
};

// Remembers for a short time which users Slack has said are guests or from another organization.
class Outsiders {
 public:
  static constexpr std::chrono::minutes kValidFor{1};

  // Returns nothing if Slack has to be asked.
  [[nodiscard]] std::optional<bool> contains(const std::string& installation,
                                             const std::string& user, crdt::Instant now) const;
  void learn(const std::string& installation, const std::string& user, crdt::Instant now,
             bool is_outsider);

 private:
  std::map<std::pair<std::string, std::string>, std::pair<bool, crdt::Instant>> known_;
};

struct Shared {
  bool calls_slack = false;  // Whether this peer runs the notice feature.
  SettingsCache settings;
  Directory directory;
  Visibility visibility;
  Outsiders outsiders;
  ChannelBacklog waiting_channels;
  std::optional<work::Queue<std::string>> merges;  // Channels. The notice feature runs it.
  StatsSource* stats = nullptr;  // Owned by the model feature, if this replica runs it.
};

}  // namespace slack::chat
