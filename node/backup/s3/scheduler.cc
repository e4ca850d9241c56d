#include "node/backup/s3/scheduler.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <boost/asio/read.hpp>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>
#include <vector>

#include "node/core/display_text.h"
#include "node/os/clock.h"
#include "node/picture/memory_file.h"

namespace node {
namespace {

constexpr std::size_t kBackupOutcomeBytesMax = 64 << 10;   // Far above a URL and an error.
constexpr std::chrono::milliseconds kBackupPauseMin{200};  // Between runs that take an interval.

// Returns an errno, or 0. The child shares standard error, and no other descriptor of the peer.
int spawn_backup_process(const std::string& program, std::vector<std::string> words, int input,
                         int output, pid_t& pid) {
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (std::string& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  int error = ::posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO);
  if (error == 0) error = ::posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
  if (error == 0) error = ::posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
  if (error == 0) {
    error = ::posix_spawn(&pid, program.c_str(), &actions, nullptr, arguments.data(), environ);
  }
  ::posix_spawn_file_actions_destroy(&actions);
  return error;
}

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

BackupScheduler::~BackupScheduler() {
  if (pid_ > 0) reap();
}

void BackupScheduler::run_after(std::chrono::milliseconds delay) {
  timer_.expires_after(delay);
  timer_.async_wait([this](boost::system::error_code error) {
    if (!error) run();
  });
}

void BackupScheduler::run() {
  job_.list_only = read_clock().steady < first_backup_at_;
  if (const int error = spawn()) {
    BackupOutcome outcome;
    outcome.error = std::string("cannot start the backup process: ") + std::strerror(error);
    return finish(outcome);
  }
  timer_.expires_after(kRunTimeMax);
  timer_.async_wait([this, pid = pid_](boost::system::error_code error) {
    if (!error && pid == pid_) ::kill(pid, SIGKILL);
  });
  output_.clear();
  // The pipe closes when the process exits, so reap() does not have to wait.
  boost::asio::async_read(pipe_, boost::asio::dynamic_buffer(output_, kBackupOutcomeBytesMax),
                          [this](boost::system::error_code, std::size_t) { finish(collect()); });
}

int BackupScheduler::spawn() {
  MemoryFile input;  // Keeps the S3 secret off the command line and the disk.
  input.append(encode_backup_job(job_));
  if (input.error() != 0) return input.error();
  std::array<int, 2> ends{};
  if (::lseek(input.descriptor(), 0, SEEK_SET) != 0 || ::pipe2(ends.data(), O_CLOEXEC) != 0) {
    return errno;
  }
  pipe_.assign(ends[0]);
  const int error = spawn_backup_process(
      program_,
      {"muster", "backup", "--data", job_.place.data_dir, "--to", "s3://", kScheduledBackupFlag},
      input.descriptor(), ends[1], pid_);
  ::close(ends[1]);
  if (error != 0) {
    pipe_.close();
    pid_ = -1;
  }
  return error;
}

int BackupScheduler::reap() {
  const pid_t pid = std::exchange(pid_, -1);
  ::kill(pid, SIGKILL);  // Does not change the status of a process that is already exiting.
  int status = 0;
  while (::waitpid(pid, &status, 0) < 0 && errno == EINTR) continue;
  return status;
}

BackupOutcome BackupScheduler::collect() {
  pipe_.close();
  const int status = reap();
  if (auto outcome = decode_backup_outcome(output_)) return std::move(*outcome);
  BackupOutcome outcome;
  outcome.error = "the backup process ended with " +
                  (WIFSIGNALED(status) ? "signal " + std::to_string(WTERMSIG(status))
                                       : "exit code " + std::to_string(WEXITSTATUS(status)));
  return outcome;
}

void BackupScheduler::finish(const BackupOutcome& outcome) {
  if (outcome.newest != 0 || outcome.error.empty()) status_.last_success = outcome.newest;
  status_.error = outcome.error;
  if (!outcome.uploaded.empty()) {
    log_.write(
        Level::kInfo,
        "uploaded the backup " + outcome.uploaded + " (" + size_text(outcome.bytes) + ")" +
            (outcome.deleted > 0 ? "; deleted " + plural(outcome.deleted, "expired backup") : ""));
  }
  if (outcome.error.empty()) {
    backoff_ = kBackoffMin;
    return run_after(time_until_due());
  }
  const std::chrono::seconds delay = std::min(backoff_, job_.s3.backup.interval);
  backoff_ = std::min(backoff_ * 2, kBackoffMax);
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
