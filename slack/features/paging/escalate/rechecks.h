// Examines an incident or a service again when a document that its last examination read has
// changed.
//
// It feeds the queue a few at a time, so that a new alert does not wait behind all the others.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "crdt/base/hash64.h"
#include "slack/domain/incident/vocabulary/home.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/escalate/turns.h"
#include "slack/runtime/derived/settings_copy.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

// The prefix of the shared keys: people, schedules, policies, rules and the other settings.
inline const std::string kSetupEntries = documents::kShared.key("incident/");

// What one examination has read. By default, that is everything.
class KeysRead {
 public:
  KeysRead() = default;
  explicit KeysRead(oncall::OnCallSetup& setup) : is_known_(!setup.incomplete()) {
    std::vector<std::uint64_t> all = setup.reader().keys_read();
    std::ranges::sort(all);
    hashes_.assign(all.begin(), std::ranges::unique(all).begin());
  }

  [[nodiscard]] bool has_any(const std::vector<std::uint64_t>& hashes) const {
    return !is_known_ || std::ranges::any_of(hashes, [&](std::uint64_t one) {
      return std::ranges::binary_search(hashes_, one);
    });
  }

 private:
  bool is_known_ = false;
  std::vector<std::uint64_t> hashes_;  // Sorted.
};

class Rechecks {
 public:
  explicit Rechecks(FeatureContext& context) : context_(context) {}

  // Returns `others` and the documents that an examination reads besides its incident and alerts.
  [[nodiscard]] static work::Prefixes with_setup(work::Prefixes others) {
    others.insert(others.end(), {kSetupEntries, documents::kSchedule.prefix,
                                 documents::kResponder.prefix, documents::kMaintenance.prefix,
                                 documents::kPerson.prefix, documents::kAccount.prefix});
    return others;
  }

  // An examination that has not read an entry may have listed its family, or looked for its words.
  void changed(std::string_view key) {
    changed_.push_back(crdt::hash64(key));
    if (!documents::kShared.has(key) || changed_.size() > kComparedKeysMax) return;
    changed_.push_back(crdt::hash64(key.substr(0, key.rfind('/') + 1)));
    changed_.append_range(
        derived<SettingsCopy>(context_).words.terms_of(documents::kShared.name_in(key)));
  }
  void all_changed() { has_all_changed_ = true; }

  // Calls `recheck` for some items. `State` has a member `keys_read`.
  template <class State, class Recheck>
  [[nodiscard]] std::optional<crdt::Instant> run(const work::Queue<incident::Home, State>& queue,
                                                 const Recheck& recheck) {
    const bool takes_all =
        has_clock_jumped() || has_all_changed_ || changed_.size() > kComparedKeysMax;
    if (takes_all || !changed_.empty()) {
      for (const auto& [id, item] : queue.items()) {
        if (takes_all || item.state.keys_read.has_any(changed_)) due_.insert(id);
      }
    }
    changed_.clear();
    has_all_changed_ = false;
    const crdt::Instant now = context_.now().steady;
    if (!due_.empty() && now >= next_at_) {
      // It continues where it was, so that frequent changes starve no item.
      for (int i = 0; i < kItemsPerPass && !due_.empty(); ++i) {
        const auto next = due_.upper_bound(last_);
        last_ = due_.extract(next == due_.end() ? due_.begin() : next).value();
        recheck(last_);
      }
      next_at_ = now + work::kSlicePause;
    }
    if (!due_.empty()) return next_at_;
    return queue.size() == 0 ? std::nullopt : std::optional(now + kPageRecheckEvery);
  }

 private:
  static constexpr std::size_t kComparedKeysMax = 256;
  static constexpr int kItemsPerPass = kPagedIncidentsPerPass / 2;
  static constexpr std::chrono::seconds kClockJumpMin{1};

  // Steps, answers and mutes end at times of day, and a queue waits by the monotonic clock.
  [[nodiscard]] bool has_clock_jumped() {
    const auto offset =
        context_.cluster_time().time_since_epoch() - context_.now().steady.time_since_epoch();
    return std::chrono::abs(offset - std::exchange(clock_offset_, offset)) > kClockJumpMin;
  }

  FeatureContext& context_;
  std::vector<std::uint64_t> changed_;
  bool has_all_changed_ = false;
  std::set<incident::Home> due_;
  incident::Home last_;
  crdt::Instant next_at_ = crdt::Instant::min();
  crdt::Instant::duration clock_offset_{0};
};

}  // namespace slack::paging
