#include "slack/features/history/purger.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "slack/domain/alert/decide/attention.h"
#include "slack/domain/alert/service_status.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::history {
namespace {

constexpr const char* kPurgedAlertTitle = "Purged alert";
constexpr const char* kPurgedErrorText = "the reason has expired or been purged";
constexpr std::string_view kUnmatchedRows = "u";  // Followed by the key of a record that has one.
constexpr int kServiceDocumentsPerPass = 8;
constexpr std::chrono::seconds kServiceChangesCollect{10};

alerts::AlertDetails stand_in_for(const alerts::AlertRecord& record,
                                  const alerts::AlertConfig& config) {
  const alerts::AlertDetails& was = record.details.value();
  alerts::AlertDetails details{
      .alert = {.id = was.alert.id, .title = kPurgedAlertTitle, .since = was.alert.since},
      .group_key = record.key,
      .token = was.token,
      .is_private = was.is_private,
      .severity = was.severity,
      .rank = was.rank,
      .token_service = was.token_service,
      .last_service = was.last_service};
  set_label(details.alert.labels, "severity", was.severity);
  set_label(details.alert.annotations, "description",
            "An operator has purged this alert's text, but it still fires. Look in its monitor.");
  if (const alerts::Routing routing = routing_of(record, config); routing.rings())
    details.fixed_policies = {routing.policies.begin(), routing.policies.end()};
  return details;
}

// Finds the copies of purged text in one document of a service, or in another alert's record.
class PurgedCopies {
 public:
  PurgedCopies(FeatureContext& context, const crdt::Document& document)
      : context_(context),
        cutoff_(context.cutoff()),
        document_(document),
        latest_(cutoff_.before()) {
    for (const auto& [key, time] : cutoff_.documents())
      latest_ = std::max(latest_, time + std::chrono::seconds(1));
  }

  // A page stays, because its other alerts and its answers may still need it. Each message takes
  // its text from the alerts that fire then.
  void find_in_pages() {
    for (incident::Page& page : incident::read_pages(document_)) {
      bool has_purged = false;
      for (incident::PagedAlert& one : page.alerts.first) {
        if (one.name != kPurgedAlertTitle && is_purged(one.id, one.reported, true))
          one.name = kPurgedAlertTitle;
        has_purged |= one.name == kPurgedAlertTitle;
      }
      if (!has_purged) continue;
      const auto& named = page.alerts.first;
      const auto kept = std::ranges::find_if(
          named, [](const incident::PagedAlert& one) { return one.name != kPurgedAlertTitle; });
      page.start.text = kept == named.end() ? kPurgedAlertTitle : kept->name;
      replace(incident::page_path(page.id, "start"), pack(page.start));
      replace(incident::page_path(page.id, "alerts"), pack(page.alerts));
      replace(incident::page_path(page.id, "alert", incident::kRecordedAlerts), encode_labels({}));
    }
  }

  // An error can quote its body. Any purge takes a body or an earlier error whose alert is unknown.
  void find_in_status(crdt::WallTime kept_from) {
    crdt::WallTime errors_until = std::max(kept_from, cutoff_.before());
    for (const crdt::Leaf& leaf : document_.at(alerts::kUnreadableBodyPath)) {
      const auto body = unpack<alerts::UnreadableBody>(leaf.value);
      const bool goes =
          body.at < kept_from ||
          (body.alert.empty() ? body.at < latest_ : is_purged(body.alert, body.at, false));
      if (goes) writes_[leaf.path] = std::nullopt;
      errors_until = std::max(
          errors_until, goes ? body.at + std::chrono::seconds(1) : std::min(body.at, latest_));
    }
    for (const crdt::Leaf& leaf : document_.at(alerts::kLatestDeliveryPath)) {
      const auto one = unpack<alerts::LatestDelivery>(leaf.value);
      if (one.error.empty() || one.at >= errors_until) continue;
      auto shown = unpack<alerts::LatestDelivery>(document_.winner(leaf.path)->value);
      if (!shown.error.empty() && shown.at < errors_until) shown.error = kPurgedErrorText;
      replace(leaf.path, pack(shown));
    }
  }

  // The resolution can be that of an alert which its peer had not received.
  void find_in_record() {
    for (const crdt::Leaf& leaf : document_.at(alerts::kUnmatchedPath)) {
      const auto resolution = unpack<alerts::UnmatchedResolution>(leaf.value);
      if (resolution.at < cutoff_.before() || is_purged(resolution.alert, resolution.at, false) ||
          alerts::own_cutoff(resolution.alert, cutoff_) != crdt::WallTime())
        writes_[leaf.path] = std::nullopt;
    }
  }

  void remove_from(const std::string& key) const {
    if (writes_.empty()) return;
    context_.update(key, context_.cluster_time(), [&](crdt::Edit& edit) {
      for (const auto& [path, value] : writes_)
        value ? edit.write(path, *value) : edit.remove(path);
    });
  }

 private:
  // Whether the text that the alert's sender gave at `time` is purged.
  bool is_purged(const std::string& alert, crdt::WallTime time, bool stays_while_firing) {
    if (time >= latest_ && alerts::own_cutoff(alert, cutoff_) == crdt::WallTime()) return false;
    const std::string key = alerts::record_key(alert);
    if (key.empty()) return false;
    const auto record = alerts::view_record(context_, key);
    if (!record) return false;
    if (!record->details && time < record->reported() + alerts::kTick) return true;
    if (stays_while_firing && record->state() == alerts::AlertState::kFiring &&
        time > record->end.at)
      return false;
    std::set<std::string> homes;
    for (const alerts::Listing& listing : record->listings) homes.insert(listing.incident);
    return alerts::is_purged_firing(alert, homes, time, time, cutoff_);
  }

  // Every peer writes the same value, so equal siblings are left alone.
  void replace(const std::string& path, const std::string& value) {
    for (const crdt::Leaf& leaf : document_.at(path)) {
      if (leaf.value != value) writes_[path] = value;
    }
  }

  FeatureContext& context_;
  const crdt::RetentionCutoff& cutoff_;
  const crdt::Document& document_;
  crdt::WallTime latest_;                                     // Of all cutoffs.
  std::map<std::string, std::optional<std::string>> writes_;  // Without a value, a removal.
};

}  // namespace

bool AlertPurger::purge_record(const alerts::AlertHistory& history) {
  const alerts::AlertRecord& record = history.record;
  if (record.unmatched) watch_unmatched(record.key);
  if (context_.cutoff().empty()) return true;
  // The service's documents may have arrived before the record.
  if (!record.listings.empty() && (!record.details || history.has_purged_details))
    needs_all_ = true;
  if (history.has_purged_details) {
    const alerts::AlertConfig* config = alerts::latest_config(context_);
    return config != nullptr &&
           context_.update(record.key, context_.cluster_time(), [&](crdt::Edit& edit) {
             purge_details(edit, stand_in_for(record, *config));
           });
  }
  if (!record.details || record.details->alert.title != kPurgedAlertTitle) return true;
  // A stand-in is read only while the alert fires, and a closed one must be able to reopen.
  return context_.update(record.key, context_.cluster_time(), [&](crdt::Edit& edit) {
    write_details(edit, record.details.value(), false);
  });
}

void AlertPurger::watch_unmatched(const std::string& key) {
  context_.local_rows().put(crdt::concat(kUnmatchedRows, key), "");
  service_changed(key);
}

void AlertPurger::alert_changed(const std::string& alert) {
  if (context_.cutoff().empty()) return;
  const std::string key = alerts::record_key(alert);
  if (key.empty()) return;
  const auto has_unmatched = context_.inspect(key, [](const crdt::Document& document) {
    return !document.at(alerts::kUnmatchedPath).empty();
  });
  if (has_unmatched && *has_unmatched) watch_unmatched(key);
}

void AlertPurger::service_changed(std::string_view key) {
  if (context_.cutoff().empty()) return;
  changed_.emplace(key);
  changed_due_at_ = std::min(changed_due_at_, context_.now().steady + kServiceChangesCollect);
}

crdt::Instant AlertPurger::tick(std::chrono::seconds keep) {
  const crdt::Instant now = context_.now().steady;
  if (due_.empty() && std::exchange(needs_all_, false)) {
    for (const auto prefix : {documents::kServiceStatus.prefix, documents::kServicePages.prefix}) {
      if (prefix == documents::kServicePages.prefix && context_.cutoff().empty()) continue;
      for (std::string& key : context_.document_keys(prefix, {}, SIZE_MAX))
        due_.insert(std::move(key));
    }
    context_.local_rows().scan(kUnmatchedRows, {}, [&](crdt::BytesView key, const auto&) {
      due_.emplace(key.substr(kUnmatchedRows.size()));
      return true;
    });
  }
  if (now >= changed_due_at_) {
    due_.merge(std::exchange(changed_, {}));
    changed_due_at_ = crdt::Instant::max();
  }
  for (int i = 0; i < kServiceDocumentsPerPass && !due_.empty(); ++i) {
    const std::string key = due_.extract(due_.begin()).value();
    const auto document = context_.copy_of(key);
    if (!document) continue;  // The log reports the repair.
    PurgedCopies copies(context_, *document);
    const bool has_pages = documents::kServicePages.has(key);
    if (!alerts::is_record_key(key)) {
      has_pages ? copies.find_in_pages() : copies.find_in_status(context_.expiry_time() - keep);
    } else if (document->at(alerts::kUnmatchedPath).empty()) {
      context_.local_rows().erase(crdt::concat(kUnmatchedRows, key));
    } else {
      copies.find_in_record();
    }
    copies.remove_from(key);
    if (has_pages) break;  // It may have read many records.
  }
  return due_.empty() && !needs_all_ ? changed_due_at_ : now;
}

}  // namespace slack::history
