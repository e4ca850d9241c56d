// Runs a peer's scheduled backups to S3, one child process at a time, so that neither the disk nor
// the network can block the event loop. Failures are retried with exponential backoff.
//
// Use it only on the loop's thread. The loop must not run after the scheduler is destroyed.
// Destruction kills a running backup. The next run aborts its upload.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/basic_stream_descriptor.hpp>
#include <chrono>
#include <optional>
#include <string>

#include "crdt/base/backoff.h"
#include "node/backup/s3/job.h"
#include "node/core/event.h"
#include "node/net/tcp.h"
#include "node/os/log.h"
#include "node/process/child_process.h"

namespace node {

// Makes `muster backup` read a job from standard input and write its outcome to standard output.
inline constexpr const char* kScheduledBackupFlag = "--scheduled-job";

class BackupScheduler {
 public:
  // A peer that has just started first fetches the changes that it missed.
  static constexpr std::chrono::seconds kStartDelay{30};
  static constexpr std::chrono::seconds kBackoffMin{10};
  static constexpr std::chrono::seconds kBackoffMax{900};
  // Ends a run that hangs. Enough for 400 GB at 10 MB/s.
  static constexpr std::chrono::hours kRunTimeMax{12};

  // None of the delays above exceeds the interval. `log` must outlive the scheduler.
  BackupScheduler(boost::asio::io_context& io, BackupJob job, Log& log,
                  std::string program = "/proc/self/exe");

  BackupScheduler(const BackupScheduler&) = delete;
  BackupScheduler& operator=(const BackupScheduler&) = delete;

  // A running backup finishes first. An interval of zero stops the schedule.
  void reconfigure(BackupJob job);

  [[nodiscard]] const BackupStatus& status() const { return status_; }

 private:
  void run_after(std::chrono::milliseconds delay);
  void run();
  [[nodiscard]] crdt::Result<void> spawn();
  [[nodiscard]] BackupOutcome collect();
  void finish(const BackupOutcome& outcome);
  [[nodiscard]] std::chrono::milliseconds time_until_due() const;

  BackupJob job_;
  Log& log_;
  const std::string program_;
  crdt::Instant first_backup_at_;
  Timer timer_;  // Starts the next run, or limits the current one.
  boost::asio::posix::basic_stream_descriptor<TcpExecutor> pipe_;
  std::optional<ChildProcess> process_;
  std::string output_;
  crdt::Backoff<std::chrono::seconds> backoff_{kBackoffMin, kBackoffMax};
  BackupStatus status_;
  bool runs_old_job_ = false;
};

}  // namespace node
