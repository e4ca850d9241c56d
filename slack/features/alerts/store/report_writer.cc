#include "slack/features/alerts/store/report_writer.h"

#include <algorithm>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/attachment.h"
#include "slack/domain/alert/attention.h"
#include "slack/domain/alert/trial.h"
#include "slack/features/alerts/show/demands.h"
#include "slack/features/alerts/store/inherited.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

std::string grouped_record_key(const Intake& intake, const Payload& payload, const Alert& alert) {
  return std::string(kGroupedRecordPrefix) +
         to_string(crdt::request_id_of({intake.recording.actor, sender_of(intake.token),
                                        payload.group_key, std::to_string(alert.id.fingerprint)}));
}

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

// A report of a key can add a policy or make it urgent, but never takes that away.
void keep_route(AlertDetails& details, const Labels& labels, const AlertConfig& config) {
  const Routing paged = routing_of(details, config);
  const Routing other = config.route(labels, details.token_service);
  if (!std::ranges::includes(paged.policies, other.policies) ||
      (other.is_urgent && !paged.is_urgent && !other.policies.empty())) {
    details.other_labels.push_back(labels);
  }
}

bool is_in_group(const AlertRecord& record) {
  return std::ranges::any_of(record.listings,
                             [](const Listing& one) { return !one.group.empty(); });
}

// Only the texts at the end may be cut. If the labels do not fit either, their route is stored.
AlertDetails within_limit(AlertDetails details, const AlertConfig& config) {
  Labels annotations = std::exchange(details.alert.annotations, {});
  if (pack(details).size() > kDetailBytesMax) {
    const Routing routing = routing_of(details, config);
    details.alert = {.id = details.alert.id,
                     .labels = decode_labels(encode_labels(details.alert.labels))};
    details.fixed_policies = {routing.policies.begin(), routing.policies.end()};
    details.group_key = to_string(crdt::request_id_of({details.group_key}));
    details.group_labels = details.scope = {};
    details.other_labels.clear();
  }
  details.alert.annotations = std::move(annotations);
  return details;
}

// A resolution that finds no firing is kept, because the firing may be with another peer.
bool store_resolution(const Intake& intake, const AlertRecord& record, const Alert& resolved,
                      Receipt& receipt) {
  const crdt::WallTime sent_end = resolved.end.value_or(resolved.id.start);
  if (is_outdated(resolved, record) || (!record.firing() && sent_end <= record.end.sent_end))
    return true;
  if (record.listings.empty() && crdt::injected(crdt::Bug::kEarlyResolutionDropped)) return true;
  if (record.firing())
    receipt = {IntakeAction::kUpdated, ChannelId::from_name(record.current().incident)};
  FeatureContext& context = intake.recording.context;
  const Resolution end{std::max({intake.arrival(), record.reported() + kTick, record.end.at}),
                       sent_end, intake.arrival()};
  return intake.recording.dry_run ||
         context.update(record.key, context.cluster_time(),
                        [&](crdt::Edit& edit) { write_resolution(edit, record, end); });
}

}  // namespace

ReportWriter::ReportWriter(const Intake& intake, const Payload& payload)
    : intake_(intake),
      context_(intake.recording.context),
      payload_(payload),
      incidents_(closures_of(context_)) {}

Listing ReportWriter::listing_for(const AlertRecord& record, const Placement& placement,
                                  crdt::WallTime time) {
  // A group's entry in a summary ends only with the whole group, so it is not the alert's own.
  const bool is_entry = !payload_.repeats && !placement.summary.empty();
  const FiringId id = is_entry ? placement.shown_as : placement.id;
  Listing listing{.start = id.start,
                  .fingerprint = id.fingerprint,
                  .group = is_entry ? placement.summary : placement.group,
                  .incident = placement.incident.name(),
                  .actor = intake_.recording.actor,
                  .triggered = std::max({time, record.reported(), record.end.at + kTick}),
                  .severity = placement.severity,
                  .is_private = placement.is_private && !placement.is_hidden};
  if (payload_.repeats) listing.began = listing.triggered;
  listing.triggered = std::max(listing.triggered, listing.first_report());
  if (!record.listings.empty()) {
    listing.pause =
        record.firing()
            ? record.current().pause
            : std::chrono::floor<std::chrono::seconds>(listing.triggered - record.end.at);
  }
  for (const Listing& earlier : record.listings) {
    if (earlier.id() != id || record.has_ended(earlier)) continue;
    listing.began = earlier.began;
    if (earlier.incident == listing.incident) listing.mark = earlier.mark;
    if (earlier.group == listing.group &&
        is_more_severe(intake_.recording.settings, earlier.severity, listing.severity))
      listing.severity = earlier.severity;
  }
  const bool has_flag = placement.has_flag && id == placement.shown_as;
  if (has_flag || placement.is_closed || placement.incident.is_service() || !listing.mark.empty())
    return listing;
  // Unlike a new mark, it is the same on every peer that lists the alert.
  if (payload_.repeats) listing.mark = placement.summary_flag;
  if (!listing.mark.empty()) return listing;
  const auto [mark, added] = marks_.try_emplace(placement.incident);
  if (added) {
    context_.update(placement.incident.incident_key(), context_.slack_time(),
                    [&name = mark->second](crdt::Edit& edit) { name = add_seen_mark(edit); });
  }
  listing.mark = mark->second;
  return listing;
}

AlertDetails ReportWriter::details_for(const AlertRecord& record, const Alert& alert,
                                       const Placement& placement) const {
  const AlertConfig& config = intake_.config;
  AlertDetails details{alert,         payload_.group_key,   payload_.group_labels,
                       intake_.token, placement.is_private, placement.severity};
  details.token_service = intake_.service;
  details.last_service = placement.incident.is_service() ? placement.incident.channel
                                                         : intake_.route(alert.labels).service;
  if (details.last_service.empty() && record.firing() && record.details)
    details.last_service = record.details->last_service;
  details.rank = static_cast<std::uint32_t>(config.settings.severity_position(details.severity));
  if (payload_.repeats || !record.firing() || !record.details)
    return within_limit(std::move(details), config);
  const AlertDetails& stored = *record.details;
  const bool is_new = placement.id.start != record.current().start;
  // A new firing drops the earlier routes, unless it would then wake nobody.
  if (const Routing own = intake_.route(alert.labels);
      is_new && own.is_urgent && !own.policies.empty())
    return details;
  if (!is_new && is_more_severe(config.settings, stored.severity, details.severity)) {
    details = stored;
  } else if (!is_new) {
    // A key can come to be about more, such as a second host. A window must then cover both.
    details.alert.since = stored.alert.since;
    details.is_private |= stored.is_private;
    if (stored.window_labels() != alert.labels)
      details.scope = common_labels(stored.window_labels(), alert.labels);
  }
  details.other_labels.clear();
  for (const Labels& labels : stored.other_labels) keep_route(details, labels, config);
  keep_route(details, stored.alert.labels, config);
  keep_route(details, alert.labels, config);
  return within_limit(std::move(details), config);
}

std::optional<Revival> ReportWriter::revival_for(const AlertRecord& record, const Listing& listing,
                                                 const Placement& placement) const {
  const IncidentFacts* closed = placement.is_closed ? &incidents_(listing.incident) : nullptr;
  if (record.firing() && !record.has_ended(record.current())) {
    const Listing& earlier = record.current();
    const bool is_same =
        listing.sent_start <= earlier.sent_start + kStartsDifferMax &&
        !is_more_severe(intake_.recording.settings, listing.severity, earlier.severity);
    if (is_same && earlier.incident != listing.incident &&
        incidents_(earlier.incident).has_closed(record)) {
      closed = &incidents_(earlier.incident);
    }
  }
  if (closed == nullptr || !closed->closure) return std::nullopt;
  const std::optional<Revival>& stored = record.revival;
  if (stored && stored->closed_at == closed->closure->at &&
      stored->version.reported > record.end.at && incidents_(stored->incident).id == closed->id) {
    return std::nullopt;
  }
  return Revival{{listing.triggered, listing.sent_start, listing.severity},
                 closed->id.name(),
                 closed->closure->at};
}

bool ReportWriter::store(const AlertRecord& record, const Alert& alert, const Placement& placement,
                         crdt::WallTime time) {
  if (intake_.recording.dry_run) return true;
  if (!placement.has_flag && crdt::injected(crdt::Bug::kStormDropsAlerts)) return true;
  Listing listing = listing_for(record, placement, time);
  if (payload_.repeats) listing.sent_start = alert.id.start;
  const AlertDetails details = details_for(record, alert, placement);
  auto revival = revival_for(record, listing, placement);
  std::optional<std::vector<PageEntry>> inherited;
  if (!record.details && !placement.group.empty())
    inherited = take_inherited_pages(context_, placement);
  const bool is_attached = placement.group.empty() && !placement.incident.is_service();
  if (is_attached && placement.is_new &&
      !note_attached(context_, intake_.recording.settings, details, listing,
                     EventType::kAlertFired)) {
    return false;
  }
  if (revival) {
    revival->had_ended = record.listings.empty() && record.end.at == crdt::WallTime() && !inherited;
    // The pages for earlier reports must not seem to be for this one.
    revival->version.reported = listing.triggered =
        std::max(listing.triggered, record.reported() + kTick);
  }
  const bool is_tried =
      !record.firing() || (record.trial && record.trial->severity != details.severity);
  const oncall::Service* service = intake_.config.service(details.last_service);
  const auto trial =
      is_tried && service != nullptr && service->is_trial
          ? try_alert(context_, intake_.config, intake_.route(alert.labels), alert.labels)
          : std::nullopt;
  return context_.update(record.key, context_.cluster_time(), [&](crdt::Edit& edit) {
    if (is_tried) write_trial(edit, trial);
    write_details(edit, details, !record.firing() || revival);
    write_listing(edit, record, listing);
    if (revival) return write_revival(edit, *revival);
    for (PageEntry& entry : inherited.value_or(std::vector<PageEntry>())) {
      entry.version = {listing.triggered, listing.sent_start, listing.severity};
      write_page_entry(edit, record, entry);
    }
  });
}

bool ReportWriter::move(const AlertRecord& record, const Placement& placement) {
  Listing listing = listing_for(record, placement, {});
  listing.sent_start = record.current().sent_start;
  // This is no report, so it must not outdate a resolution that is still on its way to this peer.
  if (listing.triggered > record.reported()) listing.began = listing.triggered = record.reported();
  return context_.update(record.key, context_.cluster_time(),
                         [&](crdt::Edit& edit) { write_listing(edit, record, listing); });
}

std::optional<Placement> place_without_group(const Intake& intake, const AlertRecord& record,
                                             const Alert& alert) {
  const Routing routing = intake.route(alert.labels);
  if (routing.service.empty()) return std::nullopt;
  const bool is_private = intake.config.rules.rule_for(alert.labels).is_private ||
                          (record.firing() && record.details && record.details->is_private);
  if (is_private) return std::nullopt;
  Placement placement{.incident = ChannelId::of_service(routing.service),
                      .id = alert.id,
                      .shown_as = alert.id,
                      .severity = routing.severity,
                      .is_new = !record.firing()};
  if (!record.listings.empty() && !record.current().home().is_service()) {
    const Listing& listing = record.current();
    const IncidentLookup incidents = closures_of(intake.recording.context);
    if (const IncidentFacts& shown_in = incidents(listing.incident); !shown_in.closure) {
      if (listing.group.empty()) placement.incident = listing.home();
      if (listing.group.empty()) return placement;
      if (record.firing()) return std::nullopt;
    }
  }
  return routing.opens_incident ? std::nullopt : std::optional(placement);
}

crdt::Result<Receipt> receive_group(const Intake& intake, Payload payload) {
  FeatureContext& context = intake.recording.context;
  ReportWriter writer(intake, payload);
  Receipt apart;  // Of what does not go to the group's incident.
  std::vector<Alert> reported;
  std::vector<AlertRecord> records;
  std::stable_partition(payload.alerts.begin(), payload.alerts.end(),
                        [](const Alert& one) { return one.end.has_value(); });
  for (Alert& alert : std::exchange(payload.alerts, {})) {
    auto record = load_record(context, grouped_record_key(intake, payload, alert));
    if (!record) return record.error();
    if (!intake.admits(*record, alert.labels, alert.end.has_value())) continue;
    Alert shown = alert;
    if (alert.end) {
      if (!store_resolution(intake, *record, alert, apart)) return alerts_not_stored();
      if (!is_in_group(*record) && !intake.route(alert.labels).opens_incident) {
        apart.action = std::max(apart.action, IntakeAction::kUnmatched);
        continue;
      }
    } else {
      if (const Listing* listing = repeated_listing(*record, alert.id.start))
        shown.id = listing->id();
      if (const auto placement = place_without_group(intake, *record, shown)) {
        if (!writer.store(*record, alert, *placement, intake.arrival())) return alerts_not_stored();
        if (receipt_of(*placement).action > apart.action) apart = receipt_of(*placement);
        continue;
      }
    }
    payload.alerts.push_back(std::move(shown));
    reported.push_back(std::move(alert));
    records.push_back(*std::move(record));
  }
  const auto placed = place_alerts(intake, payload);
  if (!placed) return placed.error();
  for (const auto& [index, placement] : placed->placements) {
    if (!writer.store(records[index], reported[index], placement, intake.arrival()))
      return alerts_not_stored();
  }
  return apart.action > placed->receipt.action ? apart : placed->receipt;
}

crdt::Result<Receipt> note_ended_listings(Recording recording, const AlertRecord& record) {
  Receipt receipt{IntakeAction::kUnmatched};
  const Resolution& end = record.end;
  for (const Listing& listing : record.listings) {
    if (!record.has_ended(listing)) continue;
    if (listing.group.empty()) {
      if (receipt.action != IntakeAction::kUpdated)
        receipt = {IntakeAction::kRepeated, listing.home()};
      const bool is_noted = listing.home().is_service() || !record.details || recording.dry_run ||
                            &listing != &record.listings.back() ||
                            note_attached(recording.context, recording.settings, *record.details,
                                          listing, EventType::kAlertResolved);
      if (!is_noted) return alerts_not_stored();
      continue;
    }
    auto group = load_group(recording.context, listing.group);
    if (!group) return group.error();
    recording.actor = listing.actor;
    Recorder recorder(recording, *std::move(group));
    const bool is_grouped = listing.began != crdt::WallTime();
    recorder.end({listing.id(), is_grouped ? std::max(end.sent_end, listing.start) : end.at});
    if (!recorder.finish()) return alerts_not_stored();
    if (recorder.changed()) {
      receipt = {IntakeAction::kUpdated, recorder.changed()};
    } else if (receipt.action != IntakeAction::kUpdated) {
      receipt = {IntakeAction::kRepeated, ChannelId::from_name(listing.incident)};
    }
  }
  return receipt;
}

}  // namespace slack::alerts
