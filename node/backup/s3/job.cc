#include "node/backup/s3/job.h"

#include <unistd.h>

#include <chrono>
#include <tuple>
#include <utility>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"
#include "gossip/crypto/noise_keys.h"
#include "node/backup/s3/catalog.h"
#include "node/backup/s3/transfer.h"
#include "node/os/clock.h"
#include "node/os/entropy.h"
#include "node/os/text_file.h"
#include "slack/runtime/feature/packed.h"

namespace node {
namespace {

constexpr std::size_t kBackupMakerBytes = 4;

// If the id cannot be saved, it lasts only for this process, which then deletes no older backup.
std::string backup_maker_of(const std::string& data_dir) {
  const std::string path = data_dir + "/" + kBackupMakerFile;
  if (const auto file = read_text_file(path)) {
    const std::string_view saved = without_padding(file->text);
    const bool is_hex = saved.find_first_not_of("0123456789abcdef") == std::string_view::npos;
    if (is_hex && saved.size() == 2 * kBackupMakerBytes) return std::string(saved);
  }
  std::string maker =
      crdt::to_hex(gossip::view_of(seed_from_system())).substr(0, 2 * kBackupMakerBytes);
  std::ignore = replace_file(path, maker + "\n");
  return maker;
}

// Both processes run the same program, so the encoding needs no version.
struct PackedBackupJob {
  BackupJob job;
  std::uint64_t role_seconds = 0;
  std::uint64_t interval_seconds = 0;

  static auto fields(auto& self) {
    auto& s3 = self.job.s3;
    auto& place = self.job.place;
    return std::tie(s3.endpoint, s3.region, s3.path_style, s3.ca_file, s3.proxy, s3.keys.id,
                    s3.keys.secret, s3.keys.session_token, s3.role.arn, s3.role.sts_endpoint,
                    s3.role.session_name, s3.role.external_id, self.role_seconds, s3.backup.bucket,
                    s3.backup.folder, self.interval_seconds, s3.backup.keep, place.data_dir,
                    place.node, place.cluster, place.membership_file, self.job.maker,
                    self.job.list_only, s3.role.read_arn, s3.metadata_endpoint, s3.extra_ca_file);
  }
};

struct PackedBackupOutcome {
  BackupOutcome outcome;

  static auto fields(auto& self) {
    auto& all = self.outcome;
    return std::tie(all.newest, all.uploaded, all.bytes, all.deleted, all.error);
  }
};

struct OpenUploadNote {
  S3Object object;
  std::string id;

  static auto fields(auto& self) { return std::tie(self.object.bucket, self.object.key, self.id); }
};

class BackupRun {
 public:
  BackupRun(const BackupJob& job, BlockingS3Client& s3, BackupOutcome& outcome)
      : job_(job),
        s3_(s3),
        outcome_(outcome),
        folder_{job.s3.backup.bucket, job.s3.backup.folder + job.place.node + "/"},
        note_file_(job.place.data_dir + "/" + kOpenUploadFile) {}

  crdt::Result<void> run() {
    auto listed = list_backups(s3_, folder_);
    if (!listed) return listed.error();
    const crdt::WallTime now = read_clock().wall;
    own_ = own_backups(std::move(*listed), folder_.key, job_.maker, now);
    if (!own_.empty()) set_newest(own_.front().time);
    if (job_.list_only) return {};
    // A bucket policy that forbids the cleanup must not prevent backups.
    auto aborted = abort_abandoned_upload();
    if (own_.empty() || now >= own_.front().time + job_.s3.backup.interval) {
      if (auto uploaded = upload(now); !uploaded) return uploaded;
    }
    if (auto pruned = prune(); !pruned) return pruned;
    return aborted;
  }

 private:
  void set_newest(crdt::WallTime time) {
    outcome_.newest = static_cast<std::uint64_t>(
        std::chrono::floor<std::chrono::seconds>(time.time_since_epoch()).count());
  }

  crdt::Result<void> abort_abandoned_upload() {
    const auto file = read_text_file(note_file_);
    if (!file) return {};
    const auto note = slack::unpack<OpenUploadNote>(file->text);
    // Without an upload id, the request would delete the object.
    const bool valid = !note.id.empty() && note.object.bucket == folder_.bucket &&
                       note.object.key.starts_with(folder_.key);
    const auto aborted =
        valid ? s3_.remove(note.object, {{"uploadId", note.id}}) : S3Result<void>();
    if (!aborted) {
      return crdt::Error("cannot abort the unfinished upload of " + s3_url_of(note.object) + ": " +
                         aborted.error().message);
    }
    ::unlink(note_file_.c_str());
    return {};
  }

  crdt::Result<void> upload(crdt::WallTime now) {
    const S3Object object{folder_.bucket, folder_.key + backup_name(now, job_.maker)};
    S3Upload::Options options;
    options.on_id = [&](const std::string& id) {
      if (id.empty()) {
        ::unlink(note_file_.c_str());
      } else {  // A full disk must not prevent backups.
        std::ignore = replace_file(note_file_, slack::pack(OpenUploadNote{object, id}));
      }
    };
    const auto report = upload_backup(s3_, object, job_.place, kBackupBytesPerSecond,
                                      std::move(options), [](const CopyProgress&) {});
    if (!report) return report.error();
    own_.insert(own_.begin(), {object.key, report->bytes, now, job_.maker, job_.place.cluster});
    set_newest(now);
    outcome_.uploaded = s3_url_of(object);
    outcome_.bytes = report->bytes;
    return {};
  }

  crdt::Result<void> prune() {
    CHECK(job_.s3.backup.keep > 0);
    for (; own_.size() > job_.s3.backup.keep; own_.pop_back()) {
      const S3Object oldest{folder_.bucket, own_.back().key};
      if (const auto removed = s3_.remove(oldest); !removed) {
        return crdt::Error("cannot delete the expired backup " + s3_url_of(oldest) + ": " +
                           removed.error().message);
      }
      ++outcome_.deleted;
    }
    return {};
  }

  const BackupJob& job_;
  BlockingS3Client& s3_;
  BackupOutcome& outcome_;
  const S3Object folder_;
  const std::string note_file_;
  std::vector<StoredBackup> own_;  // Newest first.
};

}  // namespace

BackupJob backup_job_of(const Config& config) {
  CHECK(config.s3.has_value());
  const gossip::Config& gossip = config.replica.gossip;
  return {config.s3.value_or(S3Config{}),
          {config.data_dir, config.replica.name, gossip.cluster, config.membership_file},
          backup_maker_of(config.data_dir)};
}

BackupOutcome run_backup_job(const BackupJob& job) {
  BackupOutcome outcome;
  const auto s3 = BlockingS3Client::open(job.s3);
  const auto done = s3 ? BackupRun(job, **s3, outcome).run() : crdt::Result<void>(s3.error());
  if (!done) outcome.error = done.error().message;
  return outcome;
}

std::string encode_backup_job(const BackupJob& job) {
  return slack::pack(PackedBackupJob{job, static_cast<std::uint64_t>(job.s3.role.duration.count()),
                                     static_cast<std::uint64_t>(job.s3.backup.interval.count())});
}

crdt::Result<BackupJob> decode_backup_job(std::string_view text) {
  auto packed = slack::unpack<PackedBackupJob>(text);
  if (slack::pack(packed) != text || packed.job.s3.backup.keep == 0) {
    return crdt::Error("standard input is not a backup job");
  }
  packed.job.s3.role.duration = std::chrono::seconds(packed.role_seconds);
  packed.job.s3.backup.interval = std::chrono::seconds(packed.interval_seconds);
  return std::move(packed.job);
}

std::string encode_backup_outcome(const BackupOutcome& outcome) {
  return slack::pack(PackedBackupOutcome{outcome});
}

crdt::Result<BackupOutcome> decode_backup_outcome(std::string_view text) {
  auto packed = slack::unpack<PackedBackupOutcome>(text);
  if (slack::pack(packed) != text) return crdt::Error("the backup process returned no result");
  return std::move(packed.outcome);
}

}  // namespace node
