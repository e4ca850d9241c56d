// Decides how long this peer waits before it changes a page.
#pragma once

#include <chrono>
#include <optional>

#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/worker.h"

namespace slack::paging {

// For changes of the clock, and of what no log row announces.
inline constexpr std::chrono::minutes kPageRecheckEvery{1};
inline constexpr int kPagedIncidentsPerPass = 16;

class Turns final : public work::Ticker {
 public:
  using Wait = crdt::Instant::duration;

  explicit Turns(FeatureContext& context) : context_(context) {}

  // Notes when this peer has begun to work.
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // Returns the time from which this peer acts on state that dates from `as_of`. After a long stop,
  // it waits longer for the peers that are out of reach, which probably know that it has ended.
  [[nodiscard]] crdt::Instant trusts_at(crdt::WallTime as_of) const;

  // The time for the peers ahead of this one to make a change. `more` is added for each of them.
  [[nodiscard]] Wait wait(Wait more = {}) const;
  // Returns the present for a past time.
  [[nodiscard]] crdt::Instant steady_time_of(crdt::WallTime time) const;

 private:
  FeatureContext& context_;
  std::optional<crdt::Instant> started_at_;
};

}  // namespace slack::paging
