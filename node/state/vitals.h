// What a Replica keeps watch over for operators: how far its clock is from Slack's, and for how
// long each peer has lacked what it lacks.
//
// Shape    pure: fed by what happens, asked by Status.
// Units    offsets are positive where the own clock is ahead.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <optional>

#include "crdt/base/instant.h"

namespace node {

// Slack stamps each request with its own time, in whole seconds. What a stamp lags behind is the
// offset, what was lost of its second, and the way here. Some come late, many at once after an
// outage; and whoever has the signing secret stamps by another clock. So it is what most of the
// latest stamps agree on, or, where no more agree on one time than on another, what is nearest to
// this peer's clock; and of those the least late. Stamps are kept against the steady clock: a
// wall clock that is set right is right at once.
//
// Size     kSamplesMax, none older than kSampleAgeMax.
class SlackClock {
 public:
  static constexpr std::size_t kSamplesMax = 8;
  static constexpr std::chrono::hours kSampleAgeMax{1};       // No clock drifts a second meanwhile.
  static constexpr std::chrono::minutes kEstimateExpiry{10};  // Since the last of them.
  // Slack waits three seconds for an answer, and stamps drop up to one.
  static constexpr std::chrono::seconds kAgreeWithin{5};

  static constexpr std::size_t kAgreeMin = 3;
  // Where nobody is sent to this peer because stamps lag, none come that could prove them wrong.
  static constexpr std::chrono::minutes kFastClockExpiry{1};

  // REQUIRES a stamp whose signature is Slack's. One that comes again says nothing.
  void observe(const crdt::Now& now, crdt::WallTime timestamp);

  // nullopt while no request has come lately.
  [[nodiscard]] std::optional<std::chrono::milliseconds> ahead(const crdt::Now& now) const;

  // Whether kAgreeMin stamps say that it is further off than this. Of a fast clock nothing is known
  // after a quiet minute.
  [[nodiscard]] bool is_off(const crdt::Now& now, std::chrono::milliseconds tolerance) const;

 private:
  struct Sample {
    crdt::WallTime timestamp;
    crdt::Instant received_at;

    [[nodiscard]] std::chrono::microseconds steady_offset() const {
      return timestamp.time_since_epoch() - received_at.time_since_epoch();
    }
  };

  // What most agree on.
  struct Estimate {
    std::chrono::microseconds steady_offset{0};
    std::size_t samples = 0;
    crdt::Instant last_received_at;
  };

  [[nodiscard]] Estimate estimate_from(const Sample& fastest) const;

  std::deque<Sample> samples_;
  std::optional<Estimate> estimate_;
};

// Where the log stood at which time, so that a lag in rows can be told in seconds.
//
// Size     kCheckpointsMax; beyond it every other one goes, so that an hour is told to some seconds
//          and a week to some minutes.
class LogHistory {
 public:
  static constexpr std::size_t kCheckpointsMax = 512;
  static constexpr std::chrono::seconds kCheckpointInterval{1};

  // `head` is where the log stands now. Called often; mostly it costs a comparison.
  void observe(crdt::Instant now, std::uint64_t head);

  // For how long the row behind `covered` has been there; zero where all is covered. No more than
  // since the process began.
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
