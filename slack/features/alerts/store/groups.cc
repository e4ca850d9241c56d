#include "slack/features/alerts/store/groups.h"

#include <algorithm>
#include <map>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/history_events.h"
#include "slack/domain/alert/index.h"
#include "slack/features/alerts/store/omissions.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {
namespace {

// Returns the listing that a report with the sender's `start` repeats, or nullptr.
const Listing* repeated_listing(const AlertRecord& record, crdt::WallTime start) {
  const Listing* found = nullptr;
  for (const Listing& listing : record.listings) {
    if (listing.sent_start != start || record.has_ended(listing)) continue;
    if (found == nullptr || found->start < listing.start) found = &listing;
  }
  return found;
}

// Whether a resolution is that of an earlier firing. One that repeats the latest is not: a lagging
// replica of the sender reports the firing and its end once more.
bool is_outdated(const Alert& resolved, const AlertRecord& record) {
  if (!record.firing()) return false;
  const crdt::WallTime end = resolved.end.value_or(resolved.id.start);
  const crdt::WallTime start = record.current().sent_start;
  if (start != resolved.id.start) return start >= end;
  // The previous resolution says nothing about this firing if it was that of a later start.
  return end > start && end < record.end.sent_end && record.end.known_start <= start;
}

bool is_in_group(const AlertRecord& record) {
  return std::ranges::any_of(record.listings,
                             [](const Listing& one) { return !one.group.empty(); });
}

// A resolution that finds no firing is kept, because the firing may be with another peer.
bool store_resolution(const Intake& intake, const AlertRecord& record, const Alert& resolved,
                      Receipt& receipt) {
  const crdt::WallTime sent_end = resolved.end.value_or(resolved.id.start);
  if (is_outdated(resolved, record) || (!record.firing() && sent_end <= record.end.sent_end))
    return true;
  if (record.listings.empty() && crdt::injected(crdt::Bug::kEarlyResolutionDropped)) return true;
  if (record.firing())
    receipt = {IntakeAction::kUpdated, Home::from_name(record.current().incident)};
  FeatureContext& context = intake.recording.context;
  const Resolution end{std::max({intake.arrival(), record.reported() + kTick, record.end.at}),
                       sent_end, intake.arrival()};
  if (intake.recording.dry_run) return true;
  const bool is_stored = context.update(record.key, context.cluster_time(), [&](crdt::Edit& edit) {
    write_resolution(edit, record, end);
  });
  if (record.firing()) note_end(context, record.key);
  return is_stored;
}

// Alertmanager groups by the alerts' own labels. With any others, a script tells its alerts apart.
bool is_grouped_by_own_labels(const Labels& group_labels, const Labels& labels) {
  return std::ranges::all_of(group_labels, [&](const auto& label) {
    return label_value(labels, label.first) == label.second;
  });
}

// Returns the record in which another group of the sender has reported this firing since `after`.
// That follows an edit of its routes.
std::optional<AlertRecord> record_from_other_group(const Intake& intake, const Payload& payload,
                                                   const Alert& alert, crdt::WallTime after) {
  FeatureContext& context = intake.recording.context;
  if (!is_grouped_by_own_labels(payload.group_labels, alert.labels)) return std::nullopt;
  for (const std::string& key : AlertIndex(context).keys_in_group(
           identity_of(intake.recording.actor, intake.token, alert.id.fingerprint))) {
    const auto record = view_record(context, key);
    if (record && record->details && record->details->fixed_policies.empty() &&
        record->reported() > after && record->current().sent_start == alert.id.start)
      return *record;
  }
  return std::nullopt;
}

}  // namespace

std::string grouped_record_key(std::string_view actor, std::string_view token,
                               const Payload& payload, const Alert& alert) {
  return documents::kGroupedAlert.key() +
         to_string(crdt::request_id_of(
             {actor, sender_of(token), payload.group_key, std::to_string(alert.id.fingerprint)}));
}

// A small delivery passes through all stages in its first part.
crdt::Result<std::optional<Receipt>> GroupReceiver::next_part(const Intake& intake) {
  loaded_.clear();
  facts_.time = intake.arrival();
  ReportWriter writer(intake, payload_);
  crdt::Result<void> done;
  if (stage_ == Stage::kCompare) done = compare(intake);
  if (done && stage_ == Stage::kSort) done = sort(intake, writer);
  if (done && stage_ == Stage::kStore) done = store(intake, writer);
  if (!done) return done.error();
  if (stage_ != Stage::kDone) return std::optional<Receipt>();
  return std::optional(apart_.action > placed_.receipt.action ? apart_ : placed_.receipt);
}

crdt::Result<AlertRecord> GroupReceiver::take_record(const Intake& intake, const Alert& alert) {
  const std::string key = grouped_record_key(intake.recording.actor, intake.token, payload_, alert);
  if (const auto known = loaded_.extract(key)) return std::move(known.mapped());
  auto own = load_record(intake.recording.context, key);
  if (!own || own->firing()) return own;
  auto other = record_from_other_group(intake, payload_, alert, own->reported());
  return other ? *std::move(other) : *std::move(own);
}

// The alert stays in the incident of the group that first listed it.
crdt::Result<void> GroupReceiver::store_in_first_group(const Intake& intake, AlertRecord record,
                                                       const Alert& alert, const Alert& shown) {
  Payload first{record.details.value().group_key, record.details.value().group_labels, {shown}};
  const auto placed = place_alerts(intake, first);
  if (!placed) return placed.error();
  if (placed->receipt.action > apart_.action) apart_ = placed->receipt;
  if (placed->placements.empty()) return {};
  if (!ReportWriter(intake, first)
           .store(std::move(record), alert, placed->placements.at(0), facts_))
    return alerts_not_stored();
  return {};
}

// Only a delivery without news shows the interval at which the sender repeats.
crdt::Result<void> GroupReceiver::compare(const Intake& intake) {
  bool& has_news = facts_.has_group_changed;
  has_news = payload_.truncated > 0;
  const std::size_t count = payload_.alerts.size();
  for (const std::size_t end = next_ + part_size_; count > 1 && next_ < count && !has_news;
       ++next_) {
    if (next_ == end) return {};
    const Alert& alert = payload_.alerts[next_];
    auto record = take_record(intake, alert);
    has_news = alert.end || !record || record->omission ||
               (!record->firing() && !intake.rule_for(alert.labels).ignore);
    if (record) std::swap(loaded_[record->key], *record);
  }
  facts_.group_source = group_source_of(intake, payload_);
  if (!store_omissions(intake, payload_, facts_)) return alerts_not_stored();
  unsorted_ = std::exchange(payload_.alerts, {});
  std::stable_partition(unsorted_.begin(), unsorted_.end(),
                        [](const Alert& one) { return one.end.has_value(); });
  next_ = 0;
  stage_ = Stage::kSort;
  return {};
}

crdt::Result<void> GroupReceiver::sort(const Intake& intake, ReportWriter& writer) {
  for (const std::size_t end = next_ + part_size_; next_ < unsorted_.size(); ++next_) {
    if (next_ == end) return {};
    if (const auto done = sort_alert(intake, writer, std::move(unsorted_[next_])); !done)
      return done;
  }
  auto placed = place_alerts(intake, payload_);
  if (!placed) return placed.error();
  placed_ = *std::move(placed);
  stage_ = Stage::kStore;
  return {};
}

// Stores a resolution, or a report that the group's incident will not show.
crdt::Result<void> GroupReceiver::sort_alert(const Intake& intake, ReportWriter& writer,
                                             Alert alert) {
  auto record = take_record(intake, alert);
  if (!record) return record.error();
  if (!intake.admits(*record, alert.labels, alert.end.has_value())) return {};
  Alert shown = alert;
  const bool is_from_other_group =
      record->key != grouped_record_key(intake.recording.actor, intake.token, payload_, alert);
  if (alert.end) {
    if (!store_resolution(intake, *record, alert, apart_)) return alerts_not_stored();
    if (is_from_other_group) return {};  // repair_alert() puts it on that group's timeline.
    if (!is_in_group(*record) && !intake.route(alert.labels).opens_incident) {
      apart_.action = std::max(apart_.action, IntakeAction::kUnmatched);
      return {};
    }
  } else {
    if (const Listing* listing = repeated_listing(*record, alert.id.start))
      shown.id = listing->id();
    if (const auto placement = place_without_group(intake, *record, shown)) {
      if (!writer.store(*std::move(record), alert, *placement, facts_)) return alerts_not_stored();
      if (receipt_of(*placement).action > apart_.action) apart_ = receipt_of(*placement);
      return {};
    }
    if (is_from_other_group) return store_in_first_group(intake, *std::move(record), alert, shown);
    std::swap(loaded_[record->key], *record);
  }
  payload_.alerts.push_back(std::move(shown));
  reported_.push_back(std::move(alert));
  return {};
}

crdt::Result<void> GroupReceiver::store(const Intake& intake, ReportWriter& writer) {
  auto& placements = placed_.placements;
  for (std::size_t i = 0; i < part_size_ && !placements.empty(); ++i) {
    const auto placement = placements.extract(placements.begin());
    const Alert& alert = reported_[placement.key()];
    auto record = take_record(intake, alert);
    if (!record) return record.error();
    if (!writer.store(*std::move(record), alert, placement.mapped(), facts_))
      return alerts_not_stored();
  }
  if (placements.empty()) stage_ = Stage::kDone;
  return {};
}

}  // namespace slack::alerts
