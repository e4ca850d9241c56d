// Holds back the ticks of workers while a peer that has just started hears what it has missed.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/wait_list.h"

namespace slack::work {

// The workers get their changes meanwhile. They begin once this peer could own `owner_key`, and
// after kWaitMax even if it cannot.
class AfterStart final : public Worker {
 public:
  static constexpr std::chrono::seconds kWaitMax{3};

  AfterStart(FeatureContext& context, std::string_view owner_key, Workers workers)
      : context_(context), owner_key_(owner_key), workers_(std::move(workers)) {}

  [[nodiscard]] Prefixes follows() const override { return workers_.follows(); }
  bool changed(const Change& change) override { return workers_.changed(change); }
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override {
    return workers_.oldest_row();
  }

  [[nodiscard]] std::optional<crdt::Instant> tick() override {
    const crdt::Instant now = context_.now().steady;
    const crdt::Instant latest = begins_by_.value_or(now + kWaitMax);
    begins_by_ = latest;
    has_begun_ = has_begun_ || now >= latest || context_.owner_rank(owner_key_).working;
    if (has_begun_) return workers_.tick();
    return std::min<crdt::Instant>(latest, now + kPollEvery / 5);
  }

 private:
  FeatureContext& context_;
  std::string_view owner_key_;
  Workers workers_;
  std::optional<crdt::Instant> begins_by_;
  bool has_begun_ = false;
};

}  // namespace slack::work
