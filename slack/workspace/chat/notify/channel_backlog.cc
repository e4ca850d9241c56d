#include "slack/workspace/chat/notify/channel_backlog.h"

#include <algorithm>

namespace slack::chat {

void ChannelBacklog::add(const ChannelId& id, std::size_t position, crdt::WallTime requested,
                         const std::string& refusal, crdt::Instant now) {
  Entry& entry = entries_.try_emplace(id, Entry{position, requested, now + kHoldMax}).first->second;
  entry.position = position;
  if (refusal.empty()) return;
  entry.error = refusal;
  entry.holds_until = now;
}

void ChannelBacklog::note_failure(const ChannelId& id, const ApiOutcome& outcome,
                                  crdt::Instant now) {
  const auto failed = entries_.find(id);
  if (failed == entries_.end()) return;
  failed->second.error = outcome.error;
  if (!outcome.transient()) {
    failed->second.holds_until = now;
    return;
  }
  // Slack is down for this incident too, so the more severe ones are not to blame for their delay.
  for (auto& [other, entry] : entries_) {
    if (entry.position < failed->second.position) entry.holds_until = now + kHoldMax;
  }
}

bool ChannelBacklog::holds_back(const ChannelId& id, crdt::Instant now) const {
  const auto own = entries_.find(id);
  return own != entries_.end() && std::ranges::any_of(entries_, [&](const auto& other) {
           const std::string& theirs = other.first.installation;
           const bool competes = theirs == id.installation || theirs == kDefaultWorkspace ||
                                 id.installation == kDefaultWorkspace;
           return competes && other.second.position < own->second.position &&
                  now < other.second.holds_until;
         });
}

WaitingChannels ChannelBacklog::status(crdt::WallTime now) const {
  WaitingChannels status{entries_.size()};
  for (const auto& [id, entry] : entries_) {
    const auto wait = std::chrono::floor<std::chrono::seconds>(now - entry.requested);
    status.longest_wait = std::max(status.longest_wait, wait);
    if (!entry.error.empty()) status.error = entry.error;
  }
  return status;
}

}  // namespace slack::chat
