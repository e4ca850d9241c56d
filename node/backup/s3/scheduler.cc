#include "node/backup/s3/scheduler.h"

#include <unistd.h>

#include <algorithm>
#include <boost/asio/read.hpp>
#include <csignal>
#include <utility>

#include "node/core/display_text.h"
#include "node/os/clock.h"

namespace node {
namespace {

constexpr std::size_t kBackupOutcomeBytesMax = 64 << 10;   // Far above a URL and an error.
constexpr std::chrono::milliseconds kBackupPauseMin{200};  // Between runs that take an interval.

}  // namespace

BackupScheduler::BackupScheduler(boost::asio::io_context& io, BackupJob job, Log& log,
                                 std::string program)
    : job_(std::move(job)),
      log_(log),
      program_(std::move(program)),
      first_backup_at_(read_clock().steady + std::min(kStartDelay, job_.s3.backup.interval)),
      timer_(io.get_executor()),
      pipe_(io.get_executor()) {
  status_.every_seconds = static_cast<std::uint64_t>(job_.s3.backup.interval.count());
  run_after({});  // Finds the newest backup, and reveals wrong settings immediately.
}

void BackupScheduler::reconfigure(BackupJob job) {
  job_ = std::move(job);
  const std::chrono::seconds interval = job_.s3.backup.interval;
  status_ = {static_cast<std::uint64_t>(interval.count()),
             interval.count() > 0 ? status_.last_success : 0};
  first_backup_at_ = std::min<crdt::Instant>(first_backup_at_, read_clock().steady + interval);
  backoff_.reset();
  runs_old_job_ = process_.has_value();
  if (!process_) run_after({});
}

void BackupScheduler::run_after(std::chrono::milliseconds delay) {
  timer_.expires_after(delay);
  timer_.async_wait([this](boost::system::error_code error) {
    if (!error) run();
  });
}

void BackupScheduler::run() {
  if (process_ || status_.every_seconds == 0) return;
  job_.list_only = read_clock().steady < first_backup_at_;
  if (const auto started = spawn(); !started) {
    BackupOutcome outcome;
    outcome.error = "cannot start the backup process: " + started.error().message;
    return finish(outcome);
  }
  timer_.expires_after(kRunTimeMax);
  timer_.async_wait([this, pid = process_->pid()](boost::system::error_code error) {
    if (!error && process_ && process_->pid() == pid) process_->signal(SIGKILL);
  });
  output_.clear();
  // The pipe closes when the process exits, so collect() does not have to wait.
  boost::asio::async_read(pipe_, boost::asio::dynamic_buffer(output_, kBackupOutcomeBytesMax),
                          [this](boost::system::error_code, std::size_t) { finish(collect()); });
}

crdt::Result<void> BackupScheduler::spawn() {
  auto started = ChildProcess::spawn_piped(
      program_,
      {"muster", "backup", "--data", job_.place.data_dir, "--to", "s3://", kScheduledBackupFlag},
      encode_backup_job(job_), STDERR_FILENO);
  if (!started) return started.error();
  process_ = std::move(started->first);
  pipe_.assign(started->second);
  return {};
}

BackupOutcome BackupScheduler::collect() {
  pipe_.close();
  process_->kill();
  const std::string ending = std::exchange(process_, std::nullopt)->ending();
  if (auto outcome = decode_backup_outcome(output_)) return std::move(*outcome);
  BackupOutcome outcome;
  outcome.error = "the backup process ended with " + ending;
  return outcome;
}

void BackupScheduler::finish(const BackupOutcome& outcome) {
  if (std::exchange(runs_old_job_, false)) return run_after({});
  if (outcome.newest != 0 || outcome.error.empty()) status_.last_success = outcome.newest;
  status_.error = outcome.error;
  if (!outcome.uploaded.empty()) {
    log_.write(
        Level::kInfo,
        "uploaded the backup " + outcome.uploaded + " (" + size_text(outcome.bytes) + ")" +
            (outcome.deleted > 0 ? "; deleted " + plural(outcome.deleted, "expired backup") : ""));
  }
  if (outcome.error.empty()) {
    backoff_.reset();
    return run_after(time_until_due());
  }
  const std::chrono::seconds delay = std::min(backoff_.next(), job_.s3.backup.interval);
  log_.write(Level::kWarning, "the scheduled backup failed: " + outcome.error + "; retrying in " +
                                  std::to_string(delay.count()) + " s");
  run_after(delay);
}

std::chrono::milliseconds BackupScheduler::time_until_due() const {
  using std::chrono::milliseconds;
  const crdt::Now now = read_clock();
  const std::chrono::seconds interval = job_.s3.backup.interval;
  const crdt::WallTime due(std::chrono::seconds(status_.last_success) + interval);
  const milliseconds wait =
      std::min<milliseconds>(std::chrono::ceil<milliseconds>(due - now.wall), interval);
  return std::max(
      {wait, std::chrono::ceil<milliseconds>(first_backup_at_ - now.steady), kBackupPauseMin});
}

}  // namespace node
