// The public files. The listener, the copy in S3 and the export all read them from here.
//
// It keeps the public incidents in memory, and makes each file when it is first needed.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/features/status/site/snapshot.h"

namespace slack::status_page {

// For browsers and caches, also as the metadata of an object in S3.
inline constexpr std::string_view kPublicCacheControl = "public, max-age=10, stale-if-error=86400";

struct SiteFile {
  std::string_view content_type;  // A static string.
  std::string body;
  std::string hash;  // Of the body, in hexadecimal digits.
};

class Site {
 public:
  explicit Site(FeatureContext& context) : context_(context) {}

  // Takes the key of the settings' document, of the components' starts or of a public incident.
  void changed(std::string_view key);

  // Brings the site up to date, which invalidates earlier results. Returns nullptr if there is no
  // status page. Fails while a document is corrupt, because it may hold an open incident.
  [[nodiscard]] crdt::Result<const Snapshot*> refresh();
  // Differs after every refresh() that may have changed a file.
  [[nodiscard]] std::uint64_t generation() const { return generation_; }

  // Stores the starts of the new components that refresh() has found. Returns false if that failed.
  [[nodiscard]] bool record_new_components();

  // These two REQUIRE that refresh() has returned a snapshot.

  // The most urgent come first, and a page before the front page that links to it.
  [[nodiscard]] std::vector<std::string> paths() const;
  // Returns nullptr if there is no such file.
  [[nodiscard]] const SiteFile* file(const std::string& path);

 private:
  [[nodiscard]] crdt::Result<void> read_settings();
  [[nodiscard]] crdt::Result<void> read_changed_incidents();
  [[nodiscard]] std::optional<std::string> body_of(std::string_view path) const;

  FeatureContext& context_;
  bool has_current_settings_ = false;
  bool has_listed_incidents_ = false;
  std::optional<Declaration> declared_;
  bool has_new_components_ = false;
  std::set<std::string> changed_;  // The ids of incidents to read again.
  std::map<std::string, PublicIncident> incidents_;
  std::optional<Snapshot> snapshot_;
  std::map<std::string, SiteFile> files_;
  std::uint64_t generation_ = 0;
};

}  // namespace slack::status_page
