#include "node/backup/s3/transfer.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "node/backup/members.h"
#include "node/backup/s3/catalog.h"
#include "node/backup/source_check.h"

namespace node {
namespace {

// If this many backups in a row are corrupt, the operator should choose one.
constexpr std::size_t kCorruptBackupsMax = 5;
// Rows can wait in the journal in addition to those in the data file.
constexpr std::uint64_t kJournalAllowanceBytes = 64 << 20;

volatile std::sig_atomic_t upload_interrupted = 0;

class S3BackupOutput final : public BackupOutput {
 public:
  S3BackupOutput(BlockingS3Client& s3, const S3Object& object, S3Upload::Options options)
      : url_(s3_url_of(object)), upload_(s3, object, std::move(options)) {
    upload_interrupted = 0;
    struct sigaction action{};
    action.sa_handler = [](int) { upload_interrupted = 1; };
    action.sa_flags = static_cast<int>(SA_RESTART | SA_RESETHAND);
    ::sigaction(SIGINT, &action, &previous_interrupt_);
    ::sigaction(SIGTERM, &action, &previous_terminate_);
  }
  ~S3BackupOutput() override {
    ::sigaction(SIGINT, &previous_interrupt_, nullptr);
    ::sigaction(SIGTERM, &previous_terminate_, nullptr);
  }

  crdt::Result<void> write(std::string_view bytes) override {
    if (upload_interrupted != 0) return crdt::Error("the backup was interrupted");
    return explain(upload_.write(bytes));
  }
  crdt::Result<void> finish() override { return explain(upload_.finish()); }

 private:
  [[nodiscard]] crdt::Result<void> explain(const S3Result<void>& result) const {
    if (result) return {};
    if (result.error().status == 412) {
      return crdt::Error(url_ + " already exists; choose another name");
    }
    return crdt::Error("cannot upload " + url_ + ": " + result.error().message);
  }

  std::string url_;
  S3Upload upload_;
  struct sigaction previous_interrupt_{};
  struct sigaction previous_terminate_{};
};

// `bytes` is the expected size, or 0 if it is unknown.
S3Result<NamedFile> download_to_temporary(BlockingS3Client& s3, const S3Object& object,
                                          std::uint64_t bytes, const std::string& dir,
                                          const OnProgress& on_progress) {
  std::string path = dir + "/download-XXXXXX";
  const int descriptor = ::mkostemp(path.data(), O_CLOEXEC);
  if (descriptor < 0) {
    return S3Failure{"cannot create a file in " + dir + ": " + std::strerror(errno)};
  }
  NamedFile file{s3_url_of(object), std::make_unique<std::ifstream>(path, std::ios::binary)};
  ::unlink(path.c_str());
  const auto done = s3.download(object, descriptor, [&](std::uint64_t so_far) {
    on_progress({bytes == 0 ? 0 : so_far, bytes + 1, so_far});
  });
  ::close(descriptor);
  if (done) return file;
  S3Failure failure = done.error();
  failure.message = "cannot download " + file.name + ": " + failure.message;
  return failure;
}

// Returns the backups of `cluster`, newest first.
crdt::Result<std::vector<StoredBackup>> restorable_backups(BlockingS3Client& s3,
                                                           const S3Object& folder,
                                                           const std::string& cluster) {
  auto backups = list_backups(s3, folder);
  if (!backups) return backups;
  std::erase_if(*backups, [&](const StoredBackup& backup) {
    return !cluster.empty() && !backup.cluster.empty() && backup.cluster != cluster;
  });
  std::set<std::string> clusters;
  for (const StoredBackup& backup : *backups) clusters.insert(backup.cluster);
  clusters.erase("");
  if (clusters.size() > 1) {
    return crdt::Error(s3_url_of(folder) +
                       " holds backups of several clusters; use a longer prefix (see --list)");
  }
  if (!backups->empty()) return backups;
  return crdt::Error("no backup" + (cluster.empty() ? "" : " of cluster " + cluster) +
                     " was found in " + s3_url_of(folder));
}

std::filesystem::path folder_of_backup(const StoredBackup& backup) {
  return std::filesystem::path(backup.key).parent_path();
}

// Each peer has a folder. The backups of a group stay in their order, and so do the groups' first.
std::vector<std::vector<StoredBackup>> group_by_folder(const std::vector<StoredBackup>& backups) {
  std::vector<std::vector<StoredBackup>> groups;
  for (const StoredBackup& backup : backups) {
    const auto group = std::ranges::find_if(groups, [&](const auto& others) {
      return folder_of_backup(others.front()) == folder_of_backup(backup);
    });
    (group == groups.end() ? groups.emplace_back() : *group).push_back(backup);
  }
  return groups;
}

// Downloads the newest intact backup of each group that it is given.
class BackupDownloads {
 public:
  BackupDownloads(BlockingS3Client& s3, std::string bucket, std::string dir, OnProgress on_progress,
                  std::function<void(const std::string&)> warn)
      : s3_(s3),
        bucket_(std::move(bucket)),
        dir_(std::move(dir)),
        on_progress_(std::move(on_progress)),
        warn_(std::move(warn)) {}

  // REQUIRES at least one backup, and the newest first.
  crdt::Result<void> add_newest(std::span<const StoredBackup> group) {
    if (members_ && members_->is_removed(folder_of_backup(group.front()).filename())) return {};
    for (const StoredBackup& backup : group.first(std::min(group.size(), kCorruptBackupsMax))) {
      auto file =
          download_to_temporary(s3_, {bucket_, backup.key}, backup.bytes, dir_, on_progress_);
      if (!file) return crdt::Error(file.error().message);
      const auto members = read_backup_members(*file);
      if (!members) {
        warn_(members.error().message + "; trying an older backup");
        continue;
      }
      if (!members_) members_ = *members;
      if (members_->merge(*members)) {
        downloads_.push_back({backup, members->peer, std::move(*file)});
      } else {
        warn_("skipping " + file->name + ", which is from another cluster than the newest backup");
      }
      break;
    }
    return {};
  }

  // `all` are the backups that were listed.
  std::vector<NamedFile> take(std::span<const StoredBackup> all) {
    if (!members_) return {};
    const BackupMembers& members = *members_;
    const auto is_removed = [&](const Download& one) { return members.is_removed(one.peer); };
    const bool has_member = !std::ranges::all_of(downloads_, is_removed);
    std::vector<NamedFile> files;
    for (Download& one : downloads_) {
      if (has_member && is_removed(one)) {
        warn_("skipping " + one.file.name + ", because the peer " + one.peer + " was removed");
        continue;
      }
      if (files.empty()) warn_of_larger(one.backup, all);
      files.push_back(std::move(one.file));
    }
    return files;
  }

 private:
  struct Download {
    StoredBackup backup;
    std::string peer;
    NamedFile file;
  };

  // Peers that all lost their stores may have backed up their new, nearly empty ones.
  void warn_of_larger(const StoredBackup& backup, std::span<const StoredBackup> all) const {
    const auto larger = std::ranges::find_if(all, [&backup](const StoredBackup& other) {
      return other.time < backup.time && other.bytes > 2 * backup.bytes;
    });
    if (larger == all.end()) return;
    warn_("the older backup " + s3_url_of({bucket_, larger->key}) +
          " is more than twice as large; if the cluster restarted empty, restore that one instead");
  }

  BlockingS3Client& s3_;
  std::string bucket_;
  std::string dir_;
  OnProgress on_progress_;
  std::function<void(const std::string&)> warn_;
  std::optional<BackupMembers> members_;  // Of all downloads.
  std::vector<Download> downloads_;
};

}  // namespace

crdt::Result<BackupReport> upload_backup(BlockingS3Client& s3, const S3Object& object,
                                         const StoreLocation& place, std::uint64_t bytes_per_second,
                                         S3Upload::Options upload, const OnProgress& on_progress) {
  std::error_code error;
  const std::uint64_t size = std::filesystem::file_size(place.data_dir + "/data.mdb", error);
  upload.part_bytes = S3Upload::part_bytes_for((error ? 0 : size) + kJournalAllowanceBytes);
  S3BackupOutput output(s3, object, std::move(upload));
  BackupOptions options{place.data_dir, bytes_per_second};
  options.check_integrity = [&place](crdt::Transaction& txn) {
    return check_backup_source(txn, place);
  };
  return write_backup(output, options, on_progress);
}

crdt::Result<std::vector<NamedFile>> download_backups(
    BlockingS3Client& s3, const S3Object& source, const std::string& cluster, BackupChoice choice,
    const std::string& dir, const OnProgress& on_progress,
    const std::function<void(const std::string&)>& warn) {
  std::vector<NamedFile> files;
  std::string as_object;  // Why the source could not be read as an object.
  if (!is_s3_folder(source)) {
    auto file = download_to_temporary(s3, source, 0, dir, on_progress);
    if (file) {
      files.push_back(std::move(*file));
      return files;
    }
    // AWS reports a missing object as 403 to users who may not list the whole bucket.
    const int status = file.error().status;
    if (status != 404 && status != 403) return crdt::Error(file.error().message);
    as_object = file.error().message + "; ";
  }
  const S3Object folder{source.bucket, is_s3_folder(source) ? source.key : source.key + "/"};
  auto backups = restorable_backups(s3, folder, cluster);
  if (!backups) return crdt::Error(as_object + backups.error().message);
  BackupDownloads downloads(s3, folder.bucket, dir, on_progress, warn);
  const auto groups = choice == BackupChoice::kNewest
                          ? std::vector<std::vector<StoredBackup>>{*backups}
                          : group_by_folder(*backups);
  for (const std::vector<StoredBackup>& group : groups) {
    if (const auto added = downloads.add_newest(group); !added) return added.error();
  }
  files = downloads.take(*backups);
  if (!files.empty()) return files;
  return crdt::Error("the newest backups in " + s3_url_of(folder) +
                     " are unusable; look for an older one with --list");
}

}  // namespace node
