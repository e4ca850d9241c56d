// Measures the round-trip time of each link from SWIM's probes.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>

#include "crdt/base/instant.h"
#include "gossip/protocol/member.h"

namespace gossip {

class RoundTrips {
 public:
  // One probe of a member is timed at once. Its answer counts even if it comes too late for SWIM.
  void on_probe(crdt::Instant now, MemberId target, std::uint32_t number) {
    Timing& timing = timings_[target];
    if (timing.awaited) return;
    timing.awaited = number;
    timing.sent_at = now;
  }

  void on_ack(crdt::Instant now, MemberId from, std::uint32_t number) {
    Timing& timing = timings_[from];
    if (timing.awaited != number) return;
    timing.awaited.reset();
    const auto sample = std::chrono::ceil<std::chrono::microseconds>(now - timing.sent_at);
    timing.estimate = timing.estimate ? std::min(sample, timing.last) : sample;
    timing.last = sample;
  }

  void forget(MemberId id) { timings_.erase(id); }

  // Returns the shorter of the last two samples, so that one pause of either end does not count.
  [[nodiscard]] std::optional<std::chrono::microseconds> of(MemberId id) const {
    const auto found = timings_.find(id);
    return found == timings_.end() ? std::nullopt : found->second.estimate;
  }

  // Returns zero if there is none.
  [[nodiscard]] std::chrono::microseconds longest() const {
    std::chrono::microseconds found{0};
    for (const auto& [id, timing] : timings_)
      found = std::max(found, timing.estimate.value_or(found));
    return found;
  }

 private:
  struct Timing {
    std::optional<std::uint32_t> awaited;  // The number of the timed probe.
    crdt::Instant sent_at;
    std::chrono::microseconds last{0};
    std::optional<std::chrono::microseconds> estimate;
  };

  std::map<MemberId, Timing> timings_;
};

}  // namespace gossip
