// Records when each item with unfinished work should be examined next.
//
// An item can wait for a time and in several lanes at once. A lane is a queue of items that wait
// for the same condition, so one check serves thousands of them.
#pragma once

#include <compare>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "crdt/base/deadline.h"
#include "crdt/base/instant.h"

namespace slack::work {

// How often a waiting peer checks whether it has become the owner or a partition has ended.
inline constexpr std::chrono::milliseconds kPollEvery{500};
// Time for other peers to repair a corrupt document.
inline constexpr std::chrono::seconds kRepairWait{5};

// Usually opens when this peer may call `method` for `installation`.
struct Lane {
  std::string installation;
  std::string_view method;

  auto operator<=>(const Lane&) const = default;
};

// Returns the time at which to check a lane again, or the current time if it is open.
using LaneGate = std::function<crdt::Instant(const Lane&)>;

template <class Item>
class WaitList {
 public:
  // Keeps the item's earlier time if it has one.
  void wait_until(const Item& item, crdt::Instant time) {
    std::optional<crdt::Instant>& current = waits_[item].time;
    if (current && *current <= time) return;
    if (current) times_.erase({*current, item});
    current = time;
    times_.emplace(time, item);
  }

  // Lower positions leave the lane first. Keeps the item's position if it has one.
  void wait_in(const Item& item, const Lane& lane, crdt::Instant position) {
    if (waits_[item].positions.emplace(lane, position).second) {
      lanes_[lane].emplace(position, item);
    }
  }

  // Removes the item's time and takes it out of all lanes.
  void cancel(const Item& item) {
    const auto entry = waits_.extract(item);
    if (!entry) return;
    if (entry.mapped().time) times_.erase({*entry.mapped().time, item});
    for (const auto& [lane, position] : entry.mapped().positions) {
      Queue& queue = lanes_.at(lane);
      queue.erase({position, item});
      if (queue.empty()) lanes_.erase(lane);
    }
  }

  [[nodiscard]] bool contains(const Item& item) const { return waits_.contains(item); }
  [[nodiscard]] bool waits_in(const Item& item, const Lane& lane) const {
    const auto found = waits_.find(item);
    return found != waits_.end() && found->second.positions.contains(lane);
  }

  // Returns an item to examine now, without removing it. Lanes come first, so that a new change
  // cannot take the turn of an item that has waited.
  [[nodiscard]] std::optional<Item> next(crdt::Instant now, const LaneGate& opens_at) const {
    for (const auto& [lane, queue] : lanes_) {
      if (opens_at(lane) <= now) return queue.begin()->second;
    }
    if (times_.empty() || times_.begin()->first > now) return std::nullopt;
    return times_.begin()->second;
  }

  // Returns when to call next() again.
  [[nodiscard]] std::optional<crdt::Instant> deadline(const LaneGate& opens_at) const {
    std::optional<crdt::Instant> at;
    if (!times_.empty()) at = times_.begin()->first;
    for (const auto& [lane, queue] : lanes_) keep_earliest(at, opens_at(lane));
    return at;
  }

 private:
  using Queue = std::set<std::pair<crdt::Instant, Item>>;

  struct Waits {
    std::optional<crdt::Instant> time;
    std::map<Lane, crdt::Instant> positions;
  };

  std::map<Item, Waits> waits_;
  Queue times_;
  std::map<Lane, Queue> lanes_;
};

}  // namespace slack::work
