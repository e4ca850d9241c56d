#include "node/engine/rollback_detector.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

namespace node {
namespace {

// A slow disk can make every batch take seconds. A shorter batch than this therefore counts as a
// short gap, or such a peer would start one epoch after another and never link.
constexpr std::chrono::seconds kSlowBatchMax{30};

std::string gap_text(crdt::SteadyClock::duration gap) {
  return std::to_string(std::chrono::duration_cast<std::chrono::milliseconds>(gap).count()) + " ms";
}

}  // namespace

std::optional<std::string> RollbackDetector::begin_batch(const crdt::Now& now) {
  advance(now);
  waiting_ = false;
  return std::exchange(found_, std::nullopt);
}

void RollbackDetector::end_batch(const crdt::Now& now, std::optional<crdt::Instant> wake_at) {
  advance(now);
  waiting_ = true;
  wake_at_ = wake_at;
}

void RollbackDetector::advance(const crdt::Now& now) {
  const Duration elapsed = now.steady - last_.steady;
  const Duration step = now.wall - last_.wall - elapsed;
  Duration stall{};
  if (waiting_ && wake_at_) stall = std::min(elapsed, now.steady - *wake_at_);
  last_ = now;

  if (!waiting_ && elapsed >= kLongGap &&
      counts(now.steady, elapsed < kSlowBatchMax ? Duration(kShortGap) : elapsed)) {
    found_ = "a batch and its disk sync took " + gap_text(elapsed);
  }
  if (counts(now.steady, stall)) found_ = "this process did not run for " + gap_text(stall);
  if (std::chrono::abs(step) < kShortGap) return;
  slack_lead_ = std::max(slack_lead_ - step, Duration{});
  if (counts(now.steady, std::chrono::abs(step))) {
    found_ = "the system clock jumped by " + gap_text(step);
  }
}

bool RollbackDetector::counts(crdt::Instant now, Duration gap) {
  if (gap < kShortGap) return false;
  if (gap >= kLongGap) return true;
  if (short_gap_at_ && now - *short_gap_at_ < kShortGapEvery) return false;
  short_gap_at_ = now;
  return true;
}

// Requests arrive late but never early, so the largest lead is the best estimate.
std::optional<std::string> RollbackDetector::check_slack_time(const crdt::Now& now,
                                                              crdt::WallTime timestamp) {
  const Duration lead = std::max(timestamp - now.wall, Duration{});
  const Duration gain = lead - slack_lead_;
  const bool confirms = gain > -kSlackLeadMax;
  if (!confirms && now.steady - slack_lead_at_ < kSlackLeadExpiry) return std::nullopt;
  slack_lead_ = confirms ? std::max(slack_lead_, lead) : lead;
  slack_lead_at_ = now.steady;
  if (gain < kSlackLeadMax) return std::nullopt;
  return "Slack's clock gained " + gap_text(gain) + " on the system clock";
}

crdt::Rng::Seed mix_with_clocks(crdt::Rng::Seed seed, const crdt::Now& now) {
  std::size_t at = 0;
  for (const auto time : {now.steady.time_since_epoch(), now.wall.time_since_epoch()}) {
    const auto bits = static_cast<std::uint64_t>(time.count());
    for (int shift = 0; shift < 64; shift += 8) {
      seed.at(at++) ^= static_cast<std::uint8_t>(bits >> shift);
    }
  }
  return seed;
}

}  // namespace node
