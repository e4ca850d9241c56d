// A feature's unfinished items, examined in short passes so that requests do not wait.
//
// Examining an item starts the steps that are possible, and registers what the others wait for: a
// time, a lane, or the answer to a call. An item that waits for nothing afterwards is removed.
// Every peer queues every item, so that any of them can take over. Lanes open only on the owner.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

#include "slack/runtime/feature/context.h"
#include "slack/runtime/work/backoff.h"
#include "slack/runtime/work/key_scan.h"
#include "slack/runtime/work/wait_list.h"

namespace slack::work {

// For repairs that any peer may make. They are needed most after a partition, when there may
// briefly be no owner, so the other peers follow after this time and normally find nothing to do.
inline constexpr std::chrono::seconds kOwnerWait{10};

enum class Priority : std::size_t { kHigh = 0, kNormal = 1'000, kLow = 2'000 };

// Returns a priority from kHigh down to kNormal. `position` is 0 for the most urgent.
[[nodiscard]] constexpr Priority urgency(std::size_t position) {
  return std::min(static_cast<Priority>(position), Priority::kNormal);
}

struct QueuePolicy {
  int items_per_pass = 1;
  std::chrono::milliseconds pause = kSlicePause;  // Before a pass that the queue itself asks for.
  // If set, run() does nothing before its deadline. Otherwise each call looks at all lanes.
  bool rests = false;
  std::size_t size_max = std::numeric_limits<std::size_t>::max();  // For admits().
  // A lane with an installation is closed unless this peer owns the key made of both.
  std::string_view owner_prefix{};
  // When a lane opens on its owner. By default, at once.
  LaneGate gate{};
};

// If `State` has a method oldest_pending_row(), it replaces set_row().
template <class Key, class State = std::monostate>
class Queue {
 public:
  struct Item {
    template <class... Arguments>
    explicit Item(crdt::Instant now, Arguments&&... arguments)
        : state(std::forward<Arguments>(arguments)...), added_at(now) {}

    State state;
    crdt::Instant added_at;
    std::optional<std::uint64_t> row;
    Priority priority = Priority::kNormal;
    bool awaits_answer = false;
  };

  Queue(FeatureContext& context, QueuePolicy policy)
      : context_(context), policy_(std::move(policy)) {}

  // --- Items ---

  [[nodiscard]] const std::map<Key, Item>& items() const { return items_; }
  [[nodiscard]] std::size_t size() const { return items_.size(); }
  [[nodiscard]] bool full() const { return size() >= policy_.size_max; }
  [[nodiscard]] bool admits(const Key& key) const { return !full() || items_.contains(key); }
  [[nodiscard]] State& at(const Key& key) { return items_.at(key).state; }

  // Returns the item's state, constructed from `arguments` if it is new. Make a new item wait for
  // something. The waiting methods add an item themselves if its state needs no arguments.
  template <class... Arguments>
  State& add(const Key& key, Arguments&&... arguments) {
    return items_.try_emplace(key, now(), std::forward<Arguments>(arguments)...)
        .first->second.state;
  }
  // Sets the log row that reports the item again after a restart.
  void set_row(const Key& key, std::uint64_t row) { item(key).row = row; }
  // Among the items that are ready, those of a higher priority go first. An item that is already
  // waiting is examined again, to register its waits under the new priority.
  void set_priority(const Key& key, Priority priority) {
    if (item(key).priority == priority) return;
    const bool waited = schedule_of(key).contains(key);
    cancel(key);
    item(key).priority = priority;
    if (waited) wait_until(key, now());
  }

  // For Worker::oldest_row().
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const {
    std::optional<std::uint64_t> oldest;
    for (const auto& [key, one] : items_) {
      std::optional<std::uint64_t> row = one.row;
      if constexpr (requires(const State& state) { state.oldest_pending_row(); }) {
        row = one.state.oldest_pending_row();
      }
      if (row) oldest = std::min(oldest.value_or(*row), *row);
    }
    return oldest;
  }
  // Returns the item that has been in the queue longest, and when it was added.
  [[nodiscard]] std::optional<std::pair<Key, crdt::Instant>> oldest() const {
    const auto added_at = [](const auto& entry) { return entry.second.added_at; };
    const auto found = std::ranges::min_element(items_, {}, added_at);
    if (found == items_.end()) return std::nullopt;
    return std::pair(found->first, found->second.added_at);
  }

  // --- Waiting. See WaitList. ---

  void wait_until(const Key& key, crdt::Instant time) {
    schedule_of(key).wait_until(key, time);
    keep_earliest(pass_at_, time);
  }
  void wait_in(const Key& key, const Lane& lane, crdt::Instant position) {
    schedule_of(key).wait_in(key, lane, position);
    keep_earliest(pass_at_, now());
  }
  // Keeps the item until its next examination, which the call's callback must schedule.
  void wait_for_answer(const Key& key) { item(key).awaits_answer = true; }
  [[nodiscard]] bool waits_in(const Key& key, const Lane& lane) {
    return items_.contains(key) && schedule_of(key).waits_in(key, lane);
  }
  // Forgets the item's time and lanes.
  void cancel(const Key& key) { schedule_of(key).cancel(key); }

  // Each returns true if its condition holds, and otherwise makes the item wait for it.
  [[nodiscard]] bool reached(const Key& key, crdt::Instant time) {
    if (time > now()) wait_until(key, time);
    return time <= now();
  }
  [[nodiscard]] bool may_try(const Key& key, const Attempts& attempts) {
    return !attempts.running && reached(key, attempts.retry_at);
  }
  [[nodiscard]] bool enter(const Key& key, const Lane& lane, crdt::Instant position) {
    const bool open = opens_at(lane) <= now();
    if (!open) wait_in(key, lane, position);
    return open;
  }

  [[nodiscard]] bool owns(const std::string& installation) const {
    return context_.owns(std::string(policy_.owner_prefix) + installation);
  }
  // Returns the time at which to check the lane again, or the current time if it is open.
  [[nodiscard]] crdt::Instant opens_at(const Lane& lane) const {
    if (!lane.installation.empty() && !owns(lane.installation)) return now() + kPollEvery;
    return policy_.gate ? policy_.gate(lane) : now();
  }

  // --- Passes ---

  // Calls `examine` for some of the items that are ready, each after forgetting what it waited for.
  // Returns when to call run() again.
  [[nodiscard]] std::optional<crdt::Instant> run(const std::function<void(const Key&)>& examine) {
    if (!pass_at_ || (policy_.rests && *pass_at_ > now())) return pass_at_;
    const LaneGate gate = [this](const Lane& lane) { return opens_at(lane); };
    for (int i = 0; i < policy_.items_per_pass; ++i) {
      const std::optional<Key> key = next(gate);
      if (!key) break;
      cancel(*key);
      item(*key).awaits_answer = false;
      examine(*key);
      if (!item(*key).awaits_answer && !schedule_of(*key).contains(*key)) items_.erase(*key);
    }
    pass_at_.reset();
    for (const auto& [priority, schedule] : schedules_) {
      keep_earliest(pass_at_, schedule.deadline(gate));
    }
    if (pass_at_) pass_at_ = std::max(*pass_at_, now() + policy_.pause);
    return pass_at_;
  }

 private:
  [[nodiscard]] crdt::Instant now() const { return context_.now().steady; }

  Item& item(const Key& key) {
    if constexpr (std::is_default_constructible_v<State>) {
      return items_.try_emplace(key, now()).first->second;
    } else {
      return items_.at(key);
    }
  }
  WaitList<Key>& schedule_of(const Key& key) { return schedules_[item(key).priority]; }

  [[nodiscard]] std::optional<Key> next(const LaneGate& gate) const {
    for (const auto& [priority, schedule] : schedules_) {
      if (auto key = schedule.next(now(), gate)) return key;
    }
    return std::nullopt;
  }

  FeatureContext& context_;
  QueuePolicy policy_;
  std::map<Key, Item> items_;
  std::map<Priority, WaitList<Key>> schedules_;
  std::optional<crdt::Instant> pass_at_;  // Absent while no item waits for a time or a lane.
};

}  // namespace slack::work
