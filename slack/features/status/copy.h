// Keeps a static copy of the site in S3. See docs/reference/status-page.md.
//
// Each round compares the bucket with this peer's files and uploads those that differ. Nothing is
// remembered about earlier uploads, so the result does not depend on who wrote last.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "slack/features/status/site/site.h"
#include "slack/runtime/work/backoff.h"

namespace slack::status_page {

// The copy's own file, which says what the others hold. An ETag alone would not, because it is no
// hash of the content in an encrypted bucket.
inline constexpr std::string_view kCopyManifestPath = "copy.json";

// A folder that has one of these, but not the mark, holds another site. The mark is written first.
inline constexpr std::array kCommonSitePaths{"index.html", "history.html", "style.css"};
inline constexpr const char* kOwnSiteMark = "api/v2/components.json";

struct CopyManifest {
  std::pair<crdt::WallTime, crdt::WallTime> version;  // Snapshot::changed_at and as_of.
  std::map<std::string, std::string> files;           // By path: its hash, a space and its ETag.
  std::string etag;                                   // Of the manifest. Empty if there is none.
};

class SiteCopy {
 public:
  SiteCopy(FeatureContext& context, Site& site) : context_(context), site_(site) {}

  [[nodiscard]] std::optional<crdt::Instant> tick(const Snapshot* page);

  // Why this peer cannot keep the copy current, or "".
  [[nodiscard]] const std::string& error() const { return attempts_.error; }
  // When this peer last found the copy equal to its own files.
  [[nodiscard]] std::optional<crdt::WallTime> verified_at() const { return verified_at_; }

 private:
  void read_manifest();
  void list(const std::string& after, int pages);
  void compare();
  // Returns when to look again if another peer should write, and nothing if this one should.
  [[nodiscard]] std::optional<crdt::Instant> yields_until(const Snapshot& page);
  void upload_next();
  void write_manifest();
  void put(std::string_view path, std::string_view content_type, std::string body,
           std::function<void(const std::string& etag)> then);
  void finish(crdt::Instant next_round);
  void fail(const std::string& reason);
  // Returns nullptr, and ends the round, if the settings have changed or cannot be read.
  [[nodiscard]] const Snapshot* current();

  FeatureContext& context_;
  Site& site_;
  std::string bucket_;
  std::string folder_;
  work::Attempts attempts_;                        // Its retry_at is the time of the next round.
  crdt::Instant began_at_ = crdt::Instant::min();  // Of the last round.
  std::uint64_t generation_ = 0;                   // Of the site, when that round began.
  CopyManifest manifest_;
  std::map<std::string, std::string> etags_;  // By path, from the round's listing.
  std::deque<std::string> uploads_;           // Paths.
  // The manifest's ETag when this peer began to wait for others, and the time.
  std::optional<std::pair<std::string, crdt::Instant>> waiting_;
  std::optional<crdt::WallTime> verified_at_;
};

}  // namespace slack::status_page
