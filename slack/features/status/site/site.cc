#include "slack/features/status/site/site.h"

#include <algorithm>
#include <utility>

#include "crdt/base/hash64.h"
#include "slack/domain/incident/model/field.h"
#include "slack/domain/people/people_list.h"
#include "slack/features/status/site/formats.h"
#include "slack/features/status/site/html.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_entry.h"

namespace slack::status_page {
namespace {

std::string_view content_type_of(std::string_view path) {
  if (path.ends_with(".json")) return "application/json";
  if (path.ends_with(".css")) return "text/css; charset=utf-8";
  if (path.ends_with(".rss")) return "application/rss+xml; charset=utf-8";
  return path.ends_with(".atom") ? "application/atom+xml; charset=utf-8"
                                 : "text/html; charset=utf-8";
}

// Returns "" unless the path is that of an incident's page.
std::string incident_id_in(std::string_view path) {
  const std::string id(path.substr(path.rfind('/') + 1, kPublicIdChars));
  return path == incident_page_path(id) ? id : "";
}

}  // namespace

void Site::changed(std::string_view key) {
  if (key == kPageSettingsDocument || key == documents::kComponentStarts.prefix) {
    has_current_settings_ = false;
  } else if (documents::kPublicIncident.has(key) && has_listed_incidents_) {
    changed_.emplace(key.substr(documents::kPublicIncident.prefix.size()));
  }
}

crdt::Result<void> Site::read_settings() {
  auto settings = load_page_settings(context_);
  const auto document = context_.copy_of(kPageSettingsDocument);
  if (!settings || !document) return settings ? document.error() : settings.error();
  auto starts = load_component_starts(context_);
  if (!starts) return starts.error();
  declared_.reset();
  if (*settings)
    declared_ = {**std::move(settings),
                 incident::time_of(entry_values(*document).front()->timestamp), *std::move(starts)};
  has_new_components_ =
      declared_ && std::ranges::any_of(declared_->settings.components, [&](const Component& one) {
        return !declared_->starts.contains(one.id);
      });
  has_current_settings_ = true;
  snapshot_.reset();
  files_.clear();
  return {};
}

bool Site::record_new_components() {
  if (has_new_components_)
    has_new_components_ =
        !record_component_starts(context_, declared_->settings, declared_->changed_at);
  return !has_new_components_;
}

crdt::Result<void> Site::read_changed_incidents() {
  if (!std::exchange(has_listed_incidents_, true)) {
    for (const std::string& key :
         context_.document_keys(documents::kPublicIncident.prefix, {}, SIZE_MAX))
      changed_.insert(key.substr(documents::kPublicIncident.prefix.size()));
  }
  for (; !changed_.empty(); changed_.erase(changed_.begin())) {
    const std::string& id = *changed_.begin();
    auto incident = load_public_incident(context_, id);
    if (!incident) return incident.error();
    snapshot_.reset();
    files_.erase(incident_page_path(id));
    incidents_.erase(id);
    if (is_public_id(id) && incident->exists()) incidents_.emplace(id, *std::move(incident));
  }
  return {};
}

crdt::Result<const Snapshot*> Site::refresh() {
  if (!has_current_settings_) {
    if (const auto read = read_settings(); !read) return read.error();
  }
  if (!declared_) return nullptr;
  if (const auto read = read_changed_incidents(); !read) return read.error();
  const crdt::WallTime now = context_.cluster_time();
  if (snapshot_ && snapshot_->as_of <= now && now < snapshot_->valid_until) return &*snapshot_;
  // Of the incidents' pages, only that of a maintenance depends on the time.
  std::erase_if(files_, [&](const auto& file) {
    const auto found = incidents_.find(incident_id_in(file.first));
    return found == incidents_.end() ||
           (found->second.is_shown() && found->second.is_maintenance());
  });
  ++generation_;
  return &snapshot_.emplace(
      take_snapshot(*declared_, users::view_of(context_).utc_offset, incidents_, now));
}

std::vector<std::string> Site::paths() const {
  const Snapshot& page = snapshot_.value();
  std::vector<std::string> paths{std::string(kStylePath)};
  std::vector<const PublicIncident*> rest;
  for (const auto& [id, incident] : incidents_) {
    if (incident.is_shown() && incident.is_active(page.as_of)) {
      paths.push_back(incident_page_path(id));
    } else {
      rest.push_back(&incident);
    }
  }
  paths.emplace_back(kFrontPagePath);
  paths.insert(paths.end(), kStatuspagePaths.begin(), kStatuspagePaths.end());
  for (const std::string_view path : {kFeedPath, kRssPath, kPausedPagePath})
    paths.emplace_back(path);
  paths.push_back(history_page_path(page, page.year_of(page.as_of)));
  for (const int year : page.past_years) paths.push_back(history_page_path(page, year));
  std::ranges::stable_sort(rest, std::greater(), &PublicIncident::changed_at);
  for (const PublicIncident* incident : rest) paths.push_back(incident_page_path(incident->id));
  return paths;
}

std::optional<std::string> Site::body_of(std::string_view path) const {
  const Snapshot& page = snapshot_.value();
  if (path == kFrontPagePath) return front_page(page, Reload::kEveryMinute);
  if (path == kPausedPagePath) return front_page(page, Reload::kNever);
  if (path == kStylePath) return std::string(style_sheet());
  if (path == kFeedPath) return atom_feed(page);
  if (path == kRssPath) return rss_feed(page);
  if (std::ranges::contains(kStatuspagePaths, path)) return statuspage_json(page, path);
  if (const auto found = incidents_.find(incident_id_in(path)); found != incidents_.end())
    return incident_page(page, found->second);
  std::set<int> years = page.past_years;
  years.insert(page.year_of(page.as_of));
  for (const int year : years) {
    if (path == history_page_path(page, year)) return history_page(page, year);
  }
  return std::nullopt;
}

const SiteFile* Site::file(const std::string& path) {
  if (const auto found = files_.find(path); found != files_.end()) return &found->second;
  auto body = body_of(path);
  if (!body) return nullptr;
  std::string hash = crdt::to_hex(crdt::big_endian(crdt::hash64(*body)));
  return &(files_[path] = {content_type_of(path), *std::move(body), std::move(hash)});
}

}  // namespace slack::status_page
