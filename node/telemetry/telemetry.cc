#include "node/telemetry/telemetry.h"

#include "crdt/base/check.h"
#include "node/os/clock.h"

namespace node {
namespace {

constexpr std::chrono::minutes kLogDropsEvery{1};

Spool open_spool(const TelemetryConfig& config, const char* name, const char* extension,
                 std::string_view header) {
  return Spool({std::filesystem::path(config.spool_dir) / name, extension, std::string(header),
                config.spool_bytes_max});
}

std::string describe_drops(const Spool& spool) {
  const std::string text = "lines dropped from the " + spool.name() +
                           " spool since startup: " + std::to_string(spool.dropped_lines());
  return spool.error().empty() ? text : text + " (" + spool.error() + ")";
}

}  // namespace

Telemetry::Telemetry(boost::asio::io_context& io, const TelemetryConfig& config, S3Client* s3,
                     Log& log)
    : config_(config),
      log_(log),
      logs_{open_spool(config, "logs", ".log", "")},
      metrics_{open_spool(config, "metrics", ".csv", kMetricsCsvHeader)},
      timer_(io.get_executor()) {
  log_drops_periodically();
  reconfigure(config, s3);
}

Telemetry::~Telemetry() {
  log_drops();
  log_.copy_to(nullptr);
}

void Telemetry::reconfigure(const TelemetryConfig& config, S3Client* s3) {
  config_ = config;
  if (config.s3_export) log_.copy_to([this](std::string_view lines) { logs_.spool.append(lines); });
  for (Stream* stream : {&logs_, &metrics_}) {
    stream->spool.set_bytes_max(config.spool_bytes_max);
    stream->spool.set_when_full(config.s3_export ? Spool::WhenFull::kDropNewLines
                                                 : Spool::WhenFull::kDeleteOldest);
    if (stream->uploader) {
      stream->uploader->reconfigure(config.s3_export.value_or(S3ExportConfig()));
    } else if (config.s3_export) {
      CHECK(s3 != nullptr);
      stream->uploader.emplace(timer_.get_executor().context(), *config.s3_export, stream->spool,
                               *s3, log_);
    }
  }
}

void Telemetry::record(std::span<const slack::Sample> samples) {
  if (samples.empty()) return;
  const crdt::WallTime now = read_clock().wall;
  std::string rows;
  for (const slack::Sample& sample : samples) {
    aggregates_.add(sample);  // Even if disabled, so that a gauge is current once it is enabled.
    if (config_.csv && !config_.disabled[metric_index(sample.metric)]) rows += csv_row(sample, now);
  }
  metrics_.spool.append(rows);
}

std::string Telemetry::to_prometheus() const {
  std::string out = aggregates_.to_prometheus(config_.disabled);
  const auto add = [&](std::string_view name, std::string_view help, const auto& value_of) {
    MetricFamily family(out, name, name.ends_with("_total") ? "counter" : "gauge", help);
    family.add("{stream=\"logs\"}", static_cast<double>(value_of(logs_)));
    family.add("{stream=\"metrics\"}", static_cast<double>(value_of(metrics_)));
  };
  add("muster_spool_bytes", "Disk space used by the spool.",
      [](const Stream& stream) { return stream.spool.disk_bytes(); });
  add("muster_spool_dropped_lines_total", "Lines dropped because the spool was full or unwritable.",
      [](const Stream& stream) { return stream.spool.dropped_lines(); });
  if (!config_.s3_export) return out;
  add("muster_export_uploads_total", "Files whose upload S3 confirmed.",
      [](const Stream& stream) { return stream.uploader->uploads(); });
  add("muster_export_failures_total", "Failed attempts to export a file.",
      [](const Stream& stream) { return stream.uploader->failures(); });
  return out;
}

std::string Telemetry::export_error() const {
  if (!config_.s3_export) return "";
  std::string text;
  const auto add = [&text](const std::string& part) {
    if (!part.empty()) text.append(text.empty() ? "" : "; ").append(part);
  };
  for (const Stream* stream : {&logs_, &metrics_}) {
    add(stream->uploader->error());
    if (!stream->spool.error().empty()) add(describe_drops(stream->spool));
  }
  return text;
}

void Telemetry::log_drops() {
  for (Stream* stream : {&metrics_, &logs_}) {
    if (stream->spool.dropped_lines() == stream->drops_logged) continue;
    log_.write(Level::kWarning, describe_drops(stream->spool));
    stream->drops_logged = stream->spool.dropped_lines();  // May include the warning itself.
  }
}

void Telemetry::log_drops_periodically() {
  timer_.expires_after(kLogDropsEvery);
  timer_.async_wait([this](boost::system::error_code error) {
    if (error) return;
    log_drops();
    log_drops_periodically();
  });
}

}  // namespace node
