// Records when each channel with unfinished work should be examined next.
//
// A channel can wait for a time and in several lanes at once. A lane is a queue of channels that
// wait for the same condition, so one check serves thousands of them.
#pragma once

#include <compare>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "slack/incident/board/channel_id.h"

namespace slack::incident {

// Opens when this peer may call `method` for `installation`. The lane with no method opens when the
// cluster is not partitioned.
struct Lane {
  std::string installation;
  std::string_view method;

  auto operator<=>(const Lane&) const = default;
};

class BoardSchedule {
 public:
  // Keeps the channel's earlier time if it has one.
  void wait_until(const ChannelId& channel, crdt::Instant time);
  // Lower positions leave the lane first.
  void wait_in(const ChannelId& channel, const Lane& lane, crdt::Instant position);
  // Removes the channel's time and takes it out of all lanes.
  void cancel(const ChannelId& channel);

  [[nodiscard]] bool waits_in(const ChannelId& channel, const Lane& lane) const;
  // Returns the lanes that are not empty.
  [[nodiscard]] std::vector<Lane> lanes() const;
  [[nodiscard]] std::optional<ChannelId> first_in(const Lane& lane) const;
  [[nodiscard]] std::optional<ChannelId> first_due(crdt::Instant now) const;
  [[nodiscard]] std::optional<crdt::Instant> next_time() const;

 private:
  using Queue = std::set<std::pair<crdt::Instant, ChannelId>>;

  struct Waits {
    std::optional<crdt::Instant> time;
    std::map<Lane, crdt::Instant> positions;
  };

  std::map<ChannelId, Waits> waits_;
  Queue times_;
  std::map<Lane, Queue> lanes_;
};

}  // namespace slack::incident
