#include "node/telemetry/catalog.h"

#include <charconv>
#include <chrono>

namespace node {

std::string csv_row(const slack::Sample& sample, crdt::WallTime time) {
  const MetricInfo& info = kMetricCatalog.at(metric_index(sample.metric));
  const auto seconds = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
  std::string row(info.name);
  row.append(",").append(std::to_string(seconds.count()));
  row.append(",").append(metric_value_text(sample.value));
  row.append(",").append(info.units).append("\n");
  return row;
}

std::string metric_value_text(double value) {
  std::array<char, 320> buffer{};  // The largest double has 309 digits before the point.
  char* const begin = buffer.data();
  char* end = std::to_chars(begin, begin + buffer.size(), value, std::chars_format::fixed, 6).ptr;
  while (end[-1] == '0') --end;
  if (end[-1] == '.') --end;
  return {begin, end};
}

}  // namespace node
