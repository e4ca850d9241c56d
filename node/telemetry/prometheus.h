// Aggregates samples for Prometheus: durations into histograms, sizes into gauges.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "node/telemetry/catalog.h"

namespace node {

// Appends one metric family in the text exposition format. No argument is escaped.
class MetricFamily {
 public:
  MetricFamily(std::string& out, std::string_view name, std::string_view type,
               std::string_view help);

  // `suffix` follows the family's name and includes any labels.
  void add(std::string_view suffix, double value);

 private:
  std::string& out_;
  std::string_view name_;
};

class DurationHistogram {
 public:
  void add(double milliseconds);
  // Writes it in seconds.
  void write_to(MetricFamily& family) const;

 private:
  // From parsing one event to waiting out a rate limit.
  static constexpr std::array<double, 16> kBoundsMs = {
      0.1, 0.25, 1, 2.5, 10, 25, 50, 100, 250, 500, 1'000, 2'500, 5'000, 10'000, 60'000, 300'000};

  double sum_ms_ = 0;
  std::array<std::uint64_t, kBoundsMs.size() + 1> buckets_{};  // Not cumulative.
};

class SampleAggregates {
 public:
  void add(const slack::Sample& sample);

  [[nodiscard]] std::string to_prometheus(const MetricSet& omitted) const;

 private:
  struct Series {
    DurationHistogram durations;
    double latest = 0;  // Of a size.
  };

  std::array<Series, kMetricCatalog.size()> series_;
};

}  // namespace node
