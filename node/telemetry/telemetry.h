// Sends a peer's samples to Prometheus and CSV, and exports the CSV and the log to S3.
//
// Use it only on the loop's thread. See docs/guides/monitor.md.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "node/telemetry/config.h"
#include "node/telemetry/prometheus.h"
#include "node/telemetry/spool.h"
#include "node/telemetry/uploader.h"

namespace node {

class Telemetry {
 public:
  // `s3` and `log` must outlive this object. `s3` may be null if no export is configured. REQUIRES
  // that no other process uses the spool directory.
  Telemetry(boost::asio::io_context& io, const TelemetryConfig& config, S3Client* s3, Log& log);
  ~Telemetry();

  // REQUIRES the same spool directory as before, and the same client if there was one.
  void reconfigure(const TelemetryConfig& config, S3Client* s3 = nullptr);

  // Costs at most one write to the CSV file.
  void record(std::span<const slack::Sample> samples);

  [[nodiscard]] std::string to_prometheus() const;

  // Empty unless an export is configured and is failing or dropping lines.
  [[nodiscard]] std::string export_error() const;

 private:
  struct Stream {
    Spool spool;
    std::optional<SpoolUploader> uploader{};
    std::uint64_t drops_logged = 0;
  };

  void log_drops();
  void log_drops_periodically();

  TelemetryConfig config_;
  Log& log_;
  SampleAggregates aggregates_;
  Stream logs_;
  Stream metrics_;
  Timer timer_;
};

}  // namespace node
