// Estimates for the status report: the offset from Slack's clock, and the age of a peer's lag.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <optional>

#include "crdt/base/instant.h"

namespace node {

// Estimates how far the local clock is ahead of Slack's, from the timestamps of Slack's requests.
//
// A timestamp trails the local clock by the offset, the truncated fraction of its second, and the
// delivery time. Some requests are late, many at once after an outage, and other holders of the
// signing secret use other clocks. The estimate therefore uses the largest group of recent samples
// that agree, or on a tie the group nearest to the local clock. Within that group it takes the
// fastest delivery.
//
// Samples are kept relative to the monotonic clock, so correcting the wall clock takes effect at
// once.
class SlackClock {
 public:
  static constexpr std::size_t kSamplesMax = 8;
  // Clocks drift less than a second in this time.
  static constexpr std::chrono::hours kSampleAgeMax{1};
  static constexpr std::chrono::minutes kEstimateExpiry{10};  // After the last agreeing sample.
  // Slack waits three seconds for a reply, and a timestamp is truncated by up to one.
  static constexpr std::chrono::seconds kAgreeWithin{5};

  static constexpr std::size_t kAgreeMin = 3;
  // Late requests make the local clock look fast. The peer then fails /readyz and gets no requests
  // that could correct the estimate, so is_off() reports a fast clock only for this long.
  static constexpr std::chrono::minutes kFastClockExpiry{1};

  // REQUIRES a timestamp with a valid signature. Repeated timestamps are ignored.
  void observe(const crdt::Now& now, crdt::WallTime timestamp);

  // Returns the offset, which is positive if the local clock is ahead. Returns nothing without a
  // recent request.
  [[nodiscard]] std::optional<std::chrono::milliseconds> ahead(const crdt::Now& now) const;

  // Whether at least kAgreeMin samples agree on an offset beyond `tolerance`.
  [[nodiscard]] bool is_off(const crdt::Now& now, std::chrono::milliseconds tolerance) const;

 private:
  struct Sample {
    crdt::WallTime timestamp;
    crdt::Instant received_at;

    [[nodiscard]] std::chrono::microseconds steady_offset() const {
      return timestamp.time_since_epoch() - received_at.time_since_epoch();
    }
  };

  // A group of samples that agree.
  struct Estimate {
    std::chrono::microseconds steady_offset{0};
    std::size_t samples = 0;
    crdt::Instant last_received_at;
  };

  [[nodiscard]] Estimate estimate_from(const Sample& fastest) const;

  std::deque<Sample> samples_;
  std::optional<Estimate> estimate_;
};

// Remembers when the log reached which row, to convert a lag in rows to seconds.
//
// Beyond kCheckpointsMax, every second checkpoint is dropped. An hour is then resolved to seconds,
// and a week to minutes.
class LogHistory {
 public:
  static constexpr std::size_t kCheckpointsMax = 512;
  static constexpr std::chrono::seconds kCheckpointInterval{1};

  // `head` is the current end of the log. Most calls cost one comparison.
  void observe(crdt::Instant now, std::uint64_t head);

  // Returns the age of the first row after `covered`, or zero if there is none. The result is at
  // most the time since the first observation.
  [[nodiscard]] std::chrono::seconds age_of_row_after(std::uint64_t covered,
                                                      crdt::Instant now) const;

 private:
  struct Checkpoint {
    crdt::Instant at;
    std::uint64_t head = 0;
  };

  std::deque<Checkpoint> checkpoints_;
};

}  // namespace node
