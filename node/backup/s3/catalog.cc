#include "node/backup/s3/catalog.h"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include "crdt/base/parse_integer.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"

namespace node {
namespace {

constexpr std::string_view kBackupExtension = ".backup";
constexpr std::string_view kS3Scheme = "s3://";
constexpr std::size_t kBackupTimeBytes = 16;  // As in 20261120T232413Z.

// Accepts invalid dates and separators. The caller compares the result with the text.
crdt::WallTime backup_time_in(std::string_view name) {
  namespace chrono = std::chrono;
  const auto field = [name](std::size_t at, std::size_t size) {
    return crdt::parse_integer<std::uint16_t>(name.substr(at, size)).value_or(0);
  };
  const chrono::year_month_day date{chrono::year(std::clamp<int>(field(0, 4), 1970, 2200)),
                                    chrono::month(field(4, 2)), chrono::day(field(6, 2))};
  if (!date.ok()) return {};
  return crdt::WallTime(chrono::sys_days(date).time_since_epoch() + chrono::hours(field(9, 2)) +
                        chrono::minutes(field(11, 2)) + chrono::seconds(field(13, 2)));
}

// Removes the last component from `path` and returns it.
std::string_view pop_key_component(std::string_view& path) {
  const std::size_t slash = path.rfind('/');
  const std::string_view last = path.substr(slash + 1);
  path = path.substr(0, slash == std::string_view::npos ? 0 : slash);
  return last;
}

}  // namespace

std::string backup_name(crdt::WallTime time, std::string_view maker) {
  std::string name = slack::timestamp_text(time);
  std::erase_if(name, [](char c) { return c == '-' || c == ':'; });
  return name.append("-").append(maker).append(kBackupExtension);
}

std::optional<StoredBackup> parse_stored_backup(const S3Entry& entry) {
  std::string_view path = entry.key;
  const std::string_view name = pop_key_component(path);
  const std::size_t fixed = kBackupTimeBytes + 1 + kBackupExtension.size();
  if (name.size() <= fixed || entry.bytes == 0) return std::nullopt;
  StoredBackup backup{entry.key, entry.bytes, backup_time_in(name),
                      std::string(name.substr(kBackupTimeBytes + 1, name.size() - fixed)), ""};
  if (backup_name(backup.time, backup.maker) != name) return std::nullopt;
  pop_key_component(path);  // The peer.
  const std::string_view cluster = pop_key_component(path);
  if (pop_key_component(path) == "backups") backup.cluster = cluster;
  return backup;
}

crdt::Result<std::vector<StoredBackup>> list_backups(BlockingS3Client& s3, const S3Object& folder) {
  std::vector<StoredBackup> backups;
  const auto listed = s3.list(folder, [&backups](const S3Entry& entry) {
    if (auto backup = parse_stored_backup(entry)) backups.push_back(std::move(*backup));
  });
  if (!listed) {
    return crdt::Error("cannot list " + s3_url_of(folder) + ": " + listed.error().message);
  }
  std::ranges::sort(backups, [](const StoredBackup& a, const StoredBackup& b) {
    return std::tie(a.time, a.key) > std::tie(b.time, b.key);
  });
  return backups;
}

std::vector<StoredBackup> own_backups(std::vector<StoredBackup> backups, const std::string& folder,
                                      const std::string& maker, crdt::WallTime now) {
  std::erase_if(backups, [&](const StoredBackup& backup) {
    return backup.time > now || backup.key != folder + backup_name(backup.time, maker);
  });
  return backups;
}

bool is_s3_location(std::string_view text) {
  return slack::to_lower(text.substr(0, kS3Scheme.size())) == kS3Scheme;
}

crdt::Result<S3Object> parse_s3_location(std::string_view text, const S3Object& configured) {
  if (!is_s3_location(text)) return crdt::Error("expected s3://BUCKET/KEY");
  std::string_view bucket = text.substr(kS3Scheme.size());
  if (bucket.empty()) {
    if (!configured.bucket.empty()) return configured;
    return crdt::Error("s3:// needs s3.bucket in the configuration; use s3://BUCKET/PREFIX/");
  }
  if (bucket.ends_with('/')) bucket.remove_suffix(1);
  if (is_bucket_name(bucket)) return S3Object{std::string(bucket), ""};
  if (!bucket.contains('/')) {
    return crdt::Error("the S3 bucket name is invalid");
  }
  return parse_s3_url(text);
}

}  // namespace node
