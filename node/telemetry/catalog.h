// The names and units of the sampled metrics, and their CSV format.
#pragma once

#include <array>
#include <bitset>
#include <cstddef>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"
#include "slack/runtime/feature/sample.h"

namespace node {

struct MetricInfo {
  std::string_view name;   // In the CSV and the configuration.
  std::string_view units;  // In the CSV.
  std::string_view prometheus_name;
  std::string_view help;

  [[nodiscard]] constexpr bool is_duration() const { return units == "ms"; }
};

// In the order of slack::Metric.
inline constexpr std::array<MetricInfo, 8> kMetricCatalog{{
    {"request_lifecycle_duration", "ms", "muster_request_lifecycle_duration_seconds",
     "Time from a status event to its last Slack call."},
    {"event_parsing_latency", "ms", "muster_event_parsing_duration_seconds",
     "Time to verify, parse and dispatch a Slack event, excluding the commit."},
    {"inbound_request_queue_size", "count", "muster_inbound_request_queue_size",
     "Persona requests in the request queue."},
    {"dead_letter_queue_size", "count", "muster_dead_letter_queue_size",
     "Persona requests in the dead-letter queue."},
    {"picture_fetch_latency", "ms", "muster_picture_fetch_duration_seconds",
     "Time to download a picture from S3 or another source."},
    {"slack_api_latency", "ms", "muster_slack_api_duration_seconds",
     "Duration of a call to Slack's Web API."},
    {"onboarded_users", "count", "muster_onboarded_users", "Users who are onboarded to personas."},
    {"datastore_size", "bytes", "muster_datastore_size_bytes", "Size of all pairs as users.json."},
}};

[[nodiscard]] constexpr std::size_t metric_index(slack::Metric metric) {
  return static_cast<std::size_t>(metric);
}
static_assert(metric_index(slack::Metric::kDatastoreSize) + 1 == kMetricCatalog.size());

using MetricSet = std::bitset<kMetricCatalog.size()>;  // By metric_index().

inline constexpr std::string_view kMetricsCsvHeader = "metric_name,timestamp,value,units\n";

// Returns one line. The timestamp is in Unix seconds.
[[nodiscard]] std::string csv_row(const slack::Sample& sample, crdt::WallTime time);

// Formats `value` with at most six decimals, without an exponent or trailing zeros.
[[nodiscard]] std::string metric_value_text(double value);

}  // namespace node
