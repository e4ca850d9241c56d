#include "node/state/vitals.h"

#include <algorithm>

namespace node {

using std::chrono::milliseconds;

void SlackClock::observe(const crdt::Now& now, crdt::WallTime timestamp) {
  const auto is_duplicate = [timestamp](const Sample& other) {
    return other.timestamp == timestamp;
  };
  if (std::any_of(samples_.rbegin(), samples_.rend(), is_duplicate)) return;
  if (samples_.size() == kSamplesMax) samples_.pop_front();
  samples_.push_back({timestamp, now.steady});
  std::erase_if(samples_, [&](const Sample& other) {
    return now.steady - other.received_at > kSampleAgeMax;
  });
  estimate_.reset();
  const auto own = Sample{now.wall, now.steady}.steady_offset();
  const auto is_better = [own](const Estimate& some, const Estimate& other) {
    if (some.samples != other.samples) return some.samples > other.samples;
    return std::chrono::abs(own - some.steady_offset) < std::chrono::abs(own - other.steady_offset);
  };
  for (const Sample& fastest : samples_) {
    const Estimate estimate = estimate_from(fastest);
    if (!estimate_ || is_better(estimate, *estimate_)) estimate_ = estimate;
  }
}

SlackClock::Estimate SlackClock::estimate_from(const Sample& fastest) const {
  Estimate estimate{fastest.steady_offset(), 0, fastest.received_at};
  for (const Sample& other : samples_) {
    const auto later = estimate.steady_offset - other.steady_offset();
    if (later < later.zero() || later > kAgreeWithin) continue;
    ++estimate.samples;
    estimate.last_received_at = std::max(estimate.last_received_at, other.received_at);
  }
  return estimate;
}

std::optional<milliseconds> SlackClock::ahead(const crdt::Now& now) const {
  if (!estimate_ || now.steady - estimate_->last_received_at > kEstimateExpiry) return std::nullopt;
  const auto own = Sample{now.wall, now.steady}.steady_offset();
  return std::chrono::duration_cast<milliseconds>(own - estimate_->steady_offset);
}

bool SlackClock::is_off(const crdt::Now& now, milliseconds tolerance) const {
  const auto offset = ahead(now);
  if (!offset || estimate_->samples < kAgreeMin) return false;
  if (*offset < -tolerance) return true;
  return *offset > tolerance && now.steady - estimate_->last_received_at <= kFastClockExpiry;
}

void LogHistory::observe(crdt::Instant now, std::uint64_t head) {
  if (!checkpoints_.empty()) {
    Checkpoint& last = checkpoints_.back();
    if (head == last.head) return;
    // Rows within kCheckpointInterval of a checkpoint get its time.
    if (now - last.at < kCheckpointInterval) {
      last.head = head;
      return;
    }
  }
  checkpoints_.push_back({now, head});
  if (checkpoints_.size() <= kCheckpointsMax) return;
  // Merges pairs of checkpoints. A row's age is overstated by at most the time between the two.
  std::deque<Checkpoint> thinned;
  for (std::size_t i = 0; i < checkpoints_.size(); i += 2) {
    thinned.push_back(
        {checkpoints_[i].at, checkpoints_[std::min(i + 1, checkpoints_.size() - 1)].head});
  }
  checkpoints_ = std::move(thinned);
}

std::chrono::seconds LogHistory::age_of_row_after(std::uint64_t covered, crdt::Instant now) const {
  const auto found =
      std::find_if(checkpoints_.begin(), checkpoints_.end(),
                   [&](const Checkpoint& checkpoint) { return checkpoint.head > covered; });
  if (found == checkpoints_.end()) return std::chrono::seconds(0);
  return std::chrono::duration_cast<std::chrono::seconds>(now - found->at);
}

}  // namespace node
