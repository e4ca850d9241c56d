#include "node/telemetry/prometheus.h"

#include <algorithm>

namespace node {

MetricFamily::MetricFamily(std::string& out, std::string_view name, std::string_view type,
                           std::string_view help)
    : out_(out), name_(name) {
  out_.append("# HELP ").append(name).append(" ").append(help).append("\n");
  out_.append("# TYPE ").append(name).append(" ").append(type).append("\n");
}

void MetricFamily::add(std::string_view suffix, double value) {
  out_.append(name_).append(suffix).append(" ").append(metric_value_text(value)).append("\n");
}

void SampleAggregates::add(const slack::Sample& sample) {
  const std::size_t index = metric_index(sample.metric);
  Series& series = series_.at(index);
  if (kMetricCatalog[index].is_duration()) {
    series.durations.add(sample.value);
  } else {
    series.latest = sample.value;
  }
}

std::string SampleAggregates::to_prometheus(const MetricSet& omitted) const {
  std::string out;
  for (std::size_t i = 0; i < series_.size(); ++i) {
    if (omitted[i]) continue;
    const MetricInfo& info = kMetricCatalog[i];
    MetricFamily family(out, info.prometheus_name, info.is_duration() ? "histogram" : "gauge",
                        info.help);
    if (info.is_duration()) {
      series_[i].durations.write_to(family);
    } else {
      family.add("", series_[i].latest);
    }
  }
  return out;
}

void DurationHistogram::add(double milliseconds) {
  sum_ms_ += milliseconds;
  ++buckets_[std::ranges::lower_bound(kBoundsMs, milliseconds) - kBoundsMs.begin()];
}

void DurationHistogram::write_to(MetricFamily& family) const {
  double count = 0;
  for (std::size_t i = 0; i < buckets_.size(); ++i) {
    count += static_cast<double>(buckets_[i]);
    std::string suffix = "_bucket{le=\"";
    suffix += i < kBoundsMs.size() ? metric_value_text(kBoundsMs[i] / 1'000) : "+Inf";
    family.add(suffix.append("\"}"), count);
  }
  family.add("_sum", sum_ms_ / 1'000);
  family.add("_count", count);
}

}  // namespace node
