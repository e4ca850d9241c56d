#include "node/backup/backup.h"

#include <sys/stat.h>
#include <sys/statvfs.h>

#include <chrono>
#include <optional>
#include <thread>

#include "crdt/base/checksum.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "node/core/display_text.h"
#include "node/disk/store_reader.h"
#include "node/os/clock.h"
#include "slack/base/text/calendar.h"

namespace node {
namespace {

// Bytes between two checks of the free space, and between two progress reports.
constexpr std::uint64_t kCheckEveryBytes = 1 << 20;

// Limits the write rate, and fails the backup before it fills the peer's disk.
class BackupThrottle {
 public:
  BackupThrottle(const BackupOptions& options, int descriptor)
      : rate_(options.bytes_per_second),
        descriptor_(descriptor),
        shared_(same_disk(descriptor, options.dir)),
        began_(read_clock().steady) {}

  crdt::Result<void> reached(std::uint64_t bytes) {
    if (bytes < next_check_) return {};
    next_check_ = bytes + kCheckEveryBytes;
    if (shared_ && free_bytes() < kBackupFreeBytesMin) {
      return crdt::Error(
          "less than " + std::to_string(kBackupFreeBytesMin >> 20) +
          " MiB is free on the peer's disk, so the backup was stopped; write it to another disk");
    }
    if (rate_ == 0) return {};
    const auto due = began_ + std::chrono::microseconds(bytes * 1'000'000 / rate_);
    std::this_thread::sleep_for(due - read_clock().steady);
    return {};
  }

 private:
  static bool same_disk(int descriptor, const std::string& dir) {
    struct stat first{};
    struct stat second{};
    return ::fstat(descriptor, &first) == 0 && ::stat(dir.c_str(), &second) == 0 &&
           first.st_dev == second.st_dev;
  }

  [[nodiscard]] std::uint64_t free_bytes() const {
    struct statvfs disk{};
    if (::fstatvfs(descriptor_, &disk) != 0) return ~std::uint64_t{0};
    return std::uint64_t{disk.f_bavail} * disk.f_frsize;
  }

  std::uint64_t rate_;
  int descriptor_;
  bool shared_;
  crdt::Instant began_;
  std::uint64_t next_check_ = 0;
};

// Whether to verify the row's checksum. True for document, record and log rows.
bool has_value_checksum(crdt::BytesView key) {
  return key.front() == 'd' || key.front() == 'r' || key.front() == 'l';
}

crdt::Error incomplete_backup_error(const std::string& reason) {
  return crdt::Error("the backup would be incomplete, because " + reason);
}

crdt::Result<BackupHeader> header_of(const LmdbSnapshot& snapshot, crdt::Transaction& txn) {
  crdt::Repository repository;
  repository.use(txn);
  if (const auto opened = repository.open(); !opened) return opened.error();
  const StoreMarker& marker = snapshot.marker();
  return BackupHeader{marker.cluster,    marker.node,
                      marker.format,     slack::timestamp_text(read_clock().wall),
                      repository.head(), repository.digest()};
}

crdt::Result<void> copy(crdt::Transaction& txn, BackupWriter& writer, BackupThrottle& throttle,
                        BackupReport& report, const OnProgress& on_progress, std::uint64_t total) {
  std::optional<crdt::Error> error;
  std::uint64_t next_progress = 0;
  txn.scan("\1", {}, [&](crdt::BytesView key, crdt::BytesView value) {
    if (!crdt::keyspace::is_backed_up(key)) return true;
    if (has_value_checksum(key) && !crdt::verify_checksum(value)) ++report.corrupt_rows;
    auto done = writer.add(key, value);
    if (done) done = throttle.reached(writer.bytes());
    if (!done) error = done.error();
    if (writer.bytes() >= next_progress) {
      next_progress = writer.bytes() + kCheckEveryBytes;
      on_progress({writer.rows(), total, writer.bytes()});
    }
    return done.has_value();
  });
  if (error) return *error;
  return {};
}

}  // namespace

crdt::Result<BackupReport> write_backup(BackupOutput& output, const BackupOptions& options,
                                        const OnProgress& on_progress) {
  auto reader = StoreReader::open(options.dir);
  if (!reader) return reader.error();
  const LmdbSnapshot& snapshot = (*reader)->snapshot();
  crdt::Transaction& txn = (*reader)->begin();
  if (options.check_integrity) {
    if (const auto intact = options.check_integrity(txn); !intact)
      return incomplete_backup_error(intact.error().message);
  }
  BackupReport report;
  auto header = header_of(snapshot, txn);
  if (!header) return header.error();
  report.header = *header;
  report.catching_up = txn.get(crdt::keyspace::catching_up()).has_value();
  report.live = snapshot.live();
  BackupWriter writer(output);
  if (const auto begun = writer.begin(*header); !begun) return begun.error();
  BackupThrottle throttle(options, output.descriptor());
  const std::uint64_t total = snapshot.rows();
  const auto copied = copy(txn, writer, throttle, report, on_progress, total);
  if (!copied) return copied.error();
  if (const auto read = (*reader)->end(); !read) return read.error();
  if (options.check_integrity && report.corrupt_rows > 0) {
    return incomplete_backup_error("the store has " + plural(report.corrupt_rows, "corrupt value"));
  }
  if (const auto finished = writer.finish(); !finished) return finished.error();
  report.rows = writer.rows();
  report.bytes = writer.bytes();
  on_progress({report.rows, report.rows, report.bytes});
  return report;
}

}  // namespace node
