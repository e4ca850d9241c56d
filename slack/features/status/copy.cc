#include "slack/features/status/copy.h"

#include <nlohmann/json.hpp>

#include "crdt/base/injected_bugs.h"
#include "slack/base/json/json_reader.h"

namespace slack::status_page {
namespace {

constexpr std::string_view kCopyOwnerKey = "status-page";
constexpr std::chrono::seconds kCopyRoundGap{1};
// A peer multiplies these two by its position among the owners.
constexpr std::chrono::seconds kCopyCheckEvery{60};
constexpr std::chrono::seconds kCopyTakeoverAfter{5};
// Time for an update that the copy already has to reach this peer.
constexpr std::chrono::minutes kNewerCopyWait{2};
constexpr std::size_t kUploadsPerRound = 50;  // A new update waits for at most one round.
constexpr int kListingPagesMax = 30;
constexpr std::size_t kCopyResponseBytesMax = 8 << 20;

// A listing has the quotation marks of an ETag in some stores and not in others.
std::string manifest_entry(const std::string& hash, std::string etag) {
  std::erase(etag, '"');
  return hash + ' ' + etag;
}

CopyManifest parse_manifest(const HttpResult& result) {
  const nlohmann::json json = parse_json(result.body).value_or(nullptr);
  const auto time = [&](const char* key) {
    return crdt::WallTime(std::chrono::microseconds(number_at(json, key).value_or(0)));
  };
  CopyManifest manifest{{time("changed_at"), time("as_of")}, {}, result.objects.at(0).etag};
  const nlohmann::json& files = child(json, "files");
  for (const auto& file : files.items()) manifest.files[file.key()] = string_at(files, file.key());
  return manifest;
}

}  // namespace

std::optional<crdt::Instant> SiteCopy::tick(const Snapshot* page) {
  if (attempts_.running) return std::nullopt;
  if (page == nullptr || page->settings.bucket.empty()) {
    attempts_ = {};
    verified_at_.reset();
    return std::nullopt;
  }
  const crdt::Instant now = context_.now().steady;
  const crdt::Instant due =
      generation_ == site_.generation() ? attempts_.retry_at : began_at_ + kCopyRoundGap;
  if (now < due) return due;
  if (bucket_ != page->settings.bucket || folder_ != page->settings.folder) manifest_ = {};
  bucket_ = page->settings.bucket;
  folder_ = page->settings.folder;
  generation_ = site_.generation();
  began_at_ = now;
  attempts_.running = true;
  read_manifest();
  return std::nullopt;
}

void SiteCopy::read_manifest() {
  const BucketRead read{bucket_, crdt::concat(folder_, kCopyManifestPath), manifest_.etag};
  context_.request(
      {.response_bytes_max = kCopyResponseBytesMax, .read = read},
      [this](const HttpResult& result) {
        if (result.status == 200) manifest_ = parse_manifest(result);
        if (result.status == 404) manifest_ = {};
        if (result.status != 200 && result.status != 304 && result.status != 404)
          return fail("cannot read " + std::string(kCopyManifestPath) + ": " + result.error);
        etags_.clear();
        list("", 1);
      });
}

void SiteCopy::list(const std::string& after, int pages) {
  const auto on_result = [this, pages](const HttpResult& result) {
    if (result.status != 200) return fail("cannot list the folder: " + result.error);
    for (const BucketObject& object : result.objects) {
      if (object.key.starts_with(folder_)) etags_[object.key.substr(folder_.size())] = object.etag;
    }
    if (!result.truncated || result.objects.empty()) return compare();
    if (pages == kListingPagesMax)
      return fail("the folder has too many objects; give the page a folder of its own");
    list(result.objects.back().key, pages + 1);
  };
  context_.request({.response_bytes_max = kCopyResponseBytesMax,
                    .read = BucketRead{bucket_, folder_, "", after}},
                   on_result);
}

const Snapshot* SiteCopy::current() {
  const auto page = site_.refresh();
  if (page && *page != nullptr && (*page)->settings.bucket == bucket_ &&
      (*page)->settings.folder == folder_) {
    return *page;
  }
  manifest_ = {};
  finish(context_.now().steady + kCopyRoundGap);
  return nullptr;
}

void SiteCopy::compare() {
  const Snapshot* page = current();
  if (page == nullptr) return;
  std::vector<std::string> paths = site_.paths();
  if (manifest_.etag.empty() && !etags_.contains(kOwnSiteMark)) {
    for (const char* path : kCommonSitePaths) {
      if (etags_.contains(path))
        return fail(crdt::concat("the folder has another site's ", path, "; name an empty one"));
    }
    std::erase(paths, kOwnSiteMark);
    paths.insert(paths.begin(), kOwnSiteMark);
  }
  uploads_.clear();
  for (const std::string& path : paths) {
    const std::string& hash = site_.file(path)->hash;
    const std::string& entry = manifest_.files[path];
    const bool is_current = crdt::injected(crdt::Bug::kCopyTrustsManifest)
                                ? entry.starts_with(hash)
                                : entry == manifest_entry(hash, etags_[path]);
    if (!is_current && uploads_.size() < kUploadsPerRound) uploads_.push_back(path);
  }
  const crdt::Instant now = context_.now().steady;
  if (uploads_.empty()) {
    if (!attempts_.error.empty()) context_.log({}, "the status page's copy is current again");
    attempts_ = {};
    waiting_.reset();
    verified_at_ = context_.cluster_time();
    return finish(now + kCopyCheckEvery * (1 + context_.owner_rank(kCopyOwnerKey).index));
  }
  if (const auto until = yields_until(*page)) return finish(*until);
  manifest_.version = {page->changed_at, page->as_of};
  upload_next();
}

std::optional<crdt::Instant> SiteCopy::yields_until(const Snapshot& page) {
  const crdt::Instant now = context_.now().steady;
  if (!waiting_ || waiting_->first != manifest_.etag) waiting_.emplace(manifest_.etag, now);
  const crdt::Instant since = waiting_->second;
  // A copy from the future was written with a wrong clock.
  const bool is_newer = manifest_.version > std::pair(page.changed_at, page.as_of) &&
                        manifest_.version.second < page.as_of + 2 * kSnapshotStep;
  if (is_newer && now < since + kNewerCopyWait) return now + kCopyTakeoverAfter;
  if (is_newer && context_.cluster().partitioned()) {
    attempts_.error = "it has a later update than this peer, which cannot reach all others";
    return now + kCopyCheckEvery;
  }
  const crdt::Instant turn = since + kCopyTakeoverAfter * context_.owner_rank(kCopyOwnerKey).index;
  return now < turn ? std::optional(turn) : std::nullopt;
}

void SiteCopy::upload_next() {
  if (uploads_.empty()) return write_manifest();
  if (current() == nullptr) return;
  const std::string path = std::move(uploads_.front());
  uploads_.pop_front();
  const SiteFile* file = site_.file(path);
  if (file == nullptr) return upload_next();
  put(path, file->content_type, file->body,
      [this, path, hash = file->hash](const std::string& etag) {
        manifest_.files[path] = manifest_entry(hash, etag);
        upload_next();
      });
}

void SiteCopy::write_manifest() {
  std::erase_if(manifest_.files, [](const auto& file) { return file.second.empty(); });
  const nlohmann::json json{{"changed_at", manifest_.version.first.time_since_epoch().count()},
                            {"as_of", manifest_.version.second.time_since_epoch().count()},
                            {"files", manifest_.files}};
  put(kCopyManifestPath, "application/json", json_text(json), [this](const std::string& etag) {
    manifest_.etag = etag;
    if (waiting_) waiting_->first = etag;  // It keeps its turn for the next round.
    finish(context_.now().steady + kCopyRoundGap);
  });
}

void SiteCopy::put(std::string_view path, std::string_view content_type, std::string body,
                   std::function<void(const std::string&)> then) {
  const BucketWrite write{bucket_, crdt::concat(folder_, path), std::string(kPublicCacheControl)};
  context_.request(
      {.body = std::move(body), .content_type = std::string(content_type), .write = write},
      [this, key = write.key, then = std::move(then)](const HttpResult& result) {
        if (result.status != 200) return fail("cannot write " + key + ": " + result.error);
        then(result.objects.at(0).etag);
      });
}

void SiteCopy::finish(crdt::Instant next_round) {
  attempts_.running = false;
  attempts_.retry_at = next_round;
}

void SiteCopy::fail(const std::string& reason) {
  if (attempts_.error != reason)
    context_.warn("the status page's copy in S3 is failing: " + reason);
  attempts_.error = reason;
  attempts_.fail(context_.now().steady);
  manifest_ = {};  // It may list uploads that the stored one lacks.
}

}  // namespace slack::status_page
