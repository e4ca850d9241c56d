// The metrics that a feature keeps itself, and exports through its Backlog. All views must refer to
// static data.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>

namespace slack {

struct Gauge {
  std::string_view name;  // Exported as muster_<name>.
  std::string_view help;
  std::size_t value = 0;
};

struct LabelledCounter {
  std::string_view name;  // Exported as muster_<name>_total.
  std::string_view help;
  std::string_view label;
  // By the label's value, which must need no escaping. Start each at zero, because Prometheus does
  // not see the increase with which a series begins.
  std::map<std::string_view, std::uint64_t> counts{};
};

struct Histogram {
  std::string_view name;  // Exported as muster_<name>_seconds.
  std::string_view help;
  // By upper bound, how many durations were at most that long. The keys do not change.
  std::map<std::chrono::milliseconds, std::uint64_t> buckets{};
  std::uint64_t count = 0;
  std::chrono::milliseconds sum{0};

  // A negative duration counts as zero.
  void observe(std::chrono::milliseconds time) {
    for (auto at = buckets.lower_bound(time); at != buckets.end(); ++at) ++at->second;
    ++count;
    sum += std::max(time, std::chrono::milliseconds(0));
  }
};

}  // namespace slack
