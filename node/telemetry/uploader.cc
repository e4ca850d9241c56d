#include "node/telemetry/uploader.h"

#include <algorithm>
#include <utility>

#include "node/os/clock.h"
#include "node/os/text_file.h"

namespace node {

static_assert(Spool::kSegmentBytesMax <= kTextFileBytesMax);

SpoolUploader::SpoolUploader(boost::asio::io_context& io, S3ExportConfig config, Spool& spool,
                             S3Client& s3, Log& log)
    : config_(std::move(config)), spool_(spool), s3_(s3), log_(log), timer_(io.get_executor()) {
  resume_after({});  // An upload at startup reveals wrong settings immediately.
}

void SpoolUploader::reconfigure(S3ExportConfig config) {
  if (config != config_) close_at_ = {};
  config_ = std::move(config);
}

void SpoolUploader::resume_after(std::chrono::seconds delay) {
  timer_.expires_after(delay);
  timer_.async_wait([this](boost::system::error_code error) {
    if (!error) upload_next();
  });
}

void SpoolUploader::upload_next() {
  if (config_.bucket.empty()) return resume_after(kPollInterval);
  const crdt::Instant now = read_clock().steady;
  if (now >= close_at_ && !spool_.oldest_closed()) {
    spool_.close_segment();
    close_at_ = now + config_.interval;
  }
  const auto path = spool_.oldest_closed();
  if (!path) return resume_after(kPollInterval);

  std::error_code unknown;
  if (!std::filesystem::exists(*path, unknown) && !unknown) return release_segment();
  auto file = read_text_file(*path);
  if (!file) return retry(file.error().message);

  const std::string key =
      config_.prefix + spool_.name() + "/" + config_.origin + "/" + path->filename().string();
  const char* type = path->extension() == ".csv" ? "text/csv" : "text/plain";
  s3_.put({config_.bucket, key}, type, std::move(file->text),
          [this, path](const S3Result<HttpAnswer>& result) {
            if (!result) return retry(result.error().message);
            ++uploads_;
            // A spool that is no longer exported deletes its oldest segments.
            spool_.oldest_closed() == path ? release_segment() : resume_after({});
          });
}

void SpoolUploader::release_segment() {
  if (const auto removed = spool_.remove_oldest(); !removed) return retry(removed.error().message);
  if (!error_.empty()) log_.write(Level::kInfo, "the export of " + spool_.name() + " has resumed");
  error_.clear();
  backoff_.reset();
  resume_after({});
}

void SpoolUploader::retry(const std::string& reason) {
  ++failures_;
  const std::string previous = std::exchange(
      error_, "cannot export " + spool_.name() + " to bucket " + config_.bucket + ": " + reason);
  if (error_ != previous) log_.write(Level::kWarning, error_);
  resume_after(backoff_.next());
}

}  // namespace node
