// Collects request latencies and computes percentiles.
//
// Every sample is kept (8 bytes each), so a percentile is a measured value and not a bucket
// boundary. Call reserve() before the measurement, so that add() does not allocate.
#pragma once

#include <chrono>
#include <cstddef>
#include <vector>

namespace node::bench {

struct LatencySummary {
  double p50_ms = 0;
  double p99_ms = 0;
  double p99_9_ms = 0;
  double max_ms = 0;

  bool operator==(const LatencySummary&) const = default;
};

class Latencies {
 public:
  void reserve(std::size_t count) { samples_.reserve(count); }
  void add(std::chrono::microseconds sample) { samples_.push_back(sample); }
  void add(const Latencies& others) {
    samples_.insert(samples_.end(), others.samples_.begin(), others.samples_.end());
  }

  [[nodiscard]] std::size_t count() const { return samples_.size(); }

  // Returns the smallest sample that is at least as large as `share` of all samples (nearest rank),
  // or 0 if there are none. REQUIRES 0 < share <= 1.
  [[nodiscard]] std::chrono::microseconds percentile(double share) const;

  [[nodiscard]] LatencySummary summary() const;

 private:
  std::vector<std::chrono::microseconds> samples_;
};

// Returns the lower middle value if the count is even, and 0 if `values` is empty.
[[nodiscard]] double median(std::vector<double> values);

}  // namespace node::bench
