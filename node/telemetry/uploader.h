// Moves the segments of one spool to S3, oldest first and one at a time.
//
// A segment is deleted only after the store confirms it. Closed segments are uploaded promptly. The
// open one is closed once per interval, unless there is a backlog. Failures are retried with
// exponential backoff. The loop must not run after the uploader is destroyed.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>

#include "crdt/base/backoff.h"
#include "node/net/tcp.h"
#include "node/os/log.h"
#include "node/s3/client.h"
#include "node/telemetry/config.h"
#include "node/telemetry/spool.h"

namespace node {

class SpoolUploader {
 public:
  // The references must outlive this object.
  SpoolUploader(boost::asio::io_context& io, S3ExportConfig config, Spool& spool, S3Client& s3,
                Log& log);

  // Without a bucket, the uploader pauses.
  void reconfigure(S3ExportConfig config);

  [[nodiscard]] std::uint64_t uploads() const { return uploads_; }
  [[nodiscard]] std::uint64_t failures() const { return failures_; }
  // Why the last attempt failed. Empty if it succeeded.
  [[nodiscard]] const std::string& error() const { return error_; }

 private:
  static constexpr std::chrono::seconds kPollInterval{1};
  static constexpr std::chrono::seconds kBackoffMax{60};

  void resume_after(std::chrono::seconds delay);
  void upload_next();
  void release_segment();
  void retry(const std::string& reason);

  S3ExportConfig config_;
  Spool& spool_;
  S3Client& s3_;
  Log& log_;
  Timer timer_;
  crdt::Instant close_at_;
  crdt::Backoff<std::chrono::seconds> backoff_{kPollInterval,
                                               std::min(kBackoffMax, config_.interval)};
  std::uint64_t uploads_ = 0;
  std::uint64_t failures_ = 0;
  std::string error_;
};

}  // namespace node
