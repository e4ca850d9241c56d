// The incidents that wait for Slack to create their channel.
//
// Creating a channel takes several calls, each with its own retry delay. Priorities in the queue
// alone would therefore let a minor incident go first when Slack comes back.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <string>

#include "crdt/base/instant.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/backlog.h"
#include "slack/workspace/chat/scope.h"
#include "slack/workspace/outbound/web_api.h"

namespace slack::chat {

class ChannelBacklog {
 public:
  // An incident holds back less severe ones for this long, in case only its own calls fail.
  static constexpr std::chrono::minutes kHoldMax{2};

  // `position` is that of the incident's severity. `refusal` is Slack's, or "".
  void add(const ChannelId& id, std::size_t position, crdt::WallTime requested,
           const std::string& refusal, crdt::Instant now);
  // Returns whether the incident was waiting.
  bool remove(const ChannelId& id) { return entries_.erase(id) > 0; }
  void note_failure(const ChannelId& id, const ApiOutcome& outcome, crdt::Instant now);

  // Whether a more severe incident of the same workspace should get its channel first.
  [[nodiscard]] bool holds_back(const ChannelId& id, crdt::Instant now) const;
  [[nodiscard]] WaitingChannels status(crdt::WallTime now) const;

 private:
  struct Entry {
    std::size_t position = 0;
    crdt::WallTime requested;
    crdt::Instant holds_until;
    std::string error{};
  };

  std::map<ChannelId, Entry> entries_;
};

}  // namespace slack::chat
