// Settings for the sampled metrics, their local files and the export to S3.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "node/core/s3_config.h"
#include "node/telemetry/catalog.h"

namespace node {

struct TelemetryConfig {
  MetricSet disabled;  // Neither in Prometheus nor in the CSV.
  bool csv = true;
  std::string spool_dir;
  std::uint64_t spool_bytes_max = 64 << 20;  // For logs and metrics each. Over a million CSV rows.
  std::optional<S3ExportConfig> s3_export;
};

}  // namespace node
