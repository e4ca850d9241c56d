#include "slack/features/alerts/store/report_writer.h"

#include <algorithm>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/attachment.h"
#include "slack/domain/alert/decide/attention.h"
#include "slack/domain/alert/history_events.h"
#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/alert/trial.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features/alerts/show/demands.h"
#include "slack/features/alerts/store/inherited.h"
#include "slack/features/alerts/store/tested_labels.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

// A report of a key can add a policy or make it urgent. Only a fall in severity takes that away.
void keep_route(AlertDetails& details, const Labels& labels, const AlertConfig& config,
                crdt::WallTime began) {
  if (labels == details.alert.labels) return;
  const Routing without = routing_of(details, config, began);
  details.other_labels.push_back(labels);
  const Routing with = routing_of(details, config, began);
  if (with.policies == without.policies && with.is_urgent == without.is_urgent)
    details.other_labels.pop_back();
}

// The urgency_rank() of the latest report.
std::size_t rank_of(const AlertDetails& details, const AlertConfig& config) {
  return urgency_rank(config.settings, routing_of(details, config, {}).severity);
}

ReportedChange::Kind kind_of_report(const AlertRecord& record, const Listing& listing,
                                    const AlertDetails& details, const AlertConfig& config) {
  using Kind = ReportedChange::Kind;
  if (!record.firing()) return Kind::kFirst;
  if (!record.details) return Kind::kIncidental;
  if (listing.sent_start > record.current().sent_start + kStartsDifferMax) return Kind::kFirst;
  if (details.alert.labels == record.details->alert.labels) return Kind::kRepeat;
  const std::size_t before = rank_of(*record.details, config);
  const std::size_t now = rank_of(details, config);
  // A rule can give one severity to reports that say different things.
  const bool says_same = label_value(details.alert.labels, "severity") ==
                         label_value(record.details->alert.labels, "severity");
  if (now == before) return says_same ? Kind::kRepeat : Kind::kIncidental;
  // A report that merely lacks a severity does not say that things are better.
  if (now > before && now == urgency_rank(config.settings, "")) return Kind::kIncidental;
  return now < before ? Kind::kRise : Kind::kFall;
}

bool has_acknowledgement_to_end(AlertRecord record, const Intake& intake) {
  collect(record, incidents_of(intake.recording.context), intake.config, intake.arrival());
  const RecordedAnswer* answer = record.firing() ? record.latest_answer() : nullptr;
  return answer != nullptr && answer->acknowledges() &&
         answer->given.at >= record.pattern().recurred;
}

// Only the texts at the end may be cut. If the labels do not fit either, their route is stored.
AlertDetails within_limit(AlertDetails details, const AlertConfig& config, crdt::WallTime began) {
  Labels annotations = std::exchange(details.alert.annotations, {});
  if (pack(details).size() > kDetailBytesMax) {
    const Routing routing = routing_of(details, config, began);
    Labels kept = decode_labels(encode_labels(details.alert.labels));
    restore_privacy(config.rules, details.alert.labels, kept);
    details.alert = {.id = details.alert.id, .labels = std::move(kept)};
    details.fixed_policies = {routing.policies.begin(), routing.policies.end()};
    details.group_key = to_string(crdt::request_id_of({details.group_key}));
    details.group_labels = details.scope = {};
    details.other_labels.clear();
    // An alert can be listed again from its record, so no text stays without what makes it private.
    if (pack(details).size() > kDetailBytesMax) details.alert.labels = annotations = {};
  }
  details.alert.annotations = std::move(annotations);
  return details;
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
  const auto [mark, added] = marks_.try_emplace(placement.incident.as_incident());
  if (added) {
    context_.update(placement.incident.as_incident().incident_key(), context_.slack_time(),
                    [&name = mark->second](crdt::Edit& edit) { name = add_seen_mark(edit); });
  }
  listing.mark = mark->second;
  return listing;
}

AlertDetails ReportWriter::details_for(const AlertRecord& record, const Alert& alert,
                                       const Placement& placement, const ReportFacts& facts) const {
  const AlertConfig& config = intake_.config;
  const crdt::WallTime began = intake_.routed_at(record);
  AlertDetails details{alert,         payload_.group_key,   payload_.group_labels,
                       intake_.token, placement.is_private, placement.severity};
  details.token_service = intake_.service;
  details.key = facts.key;
  // Previews and repairs then do not route it by its labels.
  if (intake_.service == kSelfService) details.fixed_policies = {oncall::kOperatorsTarget};
  details.last_service = placement.incident.is_service() ? placement.incident.service()
                                                         : intake_.route(alert.labels).service;
  if (details.last_service.empty() && record.firing() && record.details)
    details.last_service = record.details->last_service;
  details.rank = static_cast<std::uint32_t>(config.settings.severity_position(details.severity));
  if (payload_.repeats || !record.firing() || !record.details)
    return within_limit(std::move(details), config, began);
  const AlertDetails& stored = *record.details;
  const bool is_new = placement.id.start != record.current().start;
  const Routing own = intake_.route(alert.labels);
  // A new failure drops the earlier routes, unless it would then wake nobody.
  if ((is_new || record.pattern().has_lost_resolution(intake_.arrival(), facts.failing_since)) &&
      own.is_urgent && !own.policies.empty())
    return within_limit(std::move(details), config, began);
  const bool keeps_highest = (facts.is_dated && facts.time < record.reported()) ||
                             crdt::injected(crdt::Bug::kHighestSeverityStays);
  const bool is_below_highest =
      !is_new && is_more_severe(config.settings, stored.severity, details.severity);
  if (is_below_highest) {
    details.severity = stored.severity;
    details.rank = stored.rank;
  }
  if (is_below_highest && keeps_highest) {
    details = stored;
  } else if (!is_new) {
    // A key can come to be about more, such as a second host. A window must then cover both.
    details.alert.since = stored.alert.since;
    details.is_private |= stored.is_private;
    if (stored.window_labels() != alert.labels)
      details.scope = common_labels(stored.window_labels(), alert.labels);
  }
  details.other_labels.clear();
  // A missing severity is urgent only until the sender states one.
  const std::size_t before = rank_of(stored, config);
  const bool is_milder = rank_of(details, config) > before ||
                         (before == urgency_rank(config.settings, "") && !own.severity.empty());
  if (!keeps_highest && !own.rings() && is_milder)
    return within_limit(std::move(details), config, began);
  for (const Labels& labels : stored.other_labels) keep_route(details, labels, config, began);
  keep_route(details, stored.alert.labels, config, began);
  keep_route(details, alert.labels, config, began);
  return within_limit(std::move(details), config, began);
}

bool ReportWriter::add_pattern(Listing& listing, const AlertRecord& record,
                               const AlertDetails& details, const ReportFacts& facts) const {
  ReportedChange change{.kind = kind_of_report(record, listing, details, intake_.config),
                        .reported = std::max(listing.triggered, record.reported() + kTick),
                        .arrived = intake_.arrival(),
                        .is_grouped = payload_.repeats,
                        .failing_since = facts.failing_since,
                        .members = facts.members,
                        .source = facts.source,
                        .text = facts.text};
  if (change.kind == ReportedChange::Kind::kRepeat && facts.has_group_changed)
    change.kind = ReportedChange::Kind::kIncidental;
  if (!record.firing() && !record.listings.empty() && record.end.closed_by.empty())
    change.resolved_at = record.end.at;
  ReportPattern before = record.listings.empty() ? ReportPattern() : record.pattern();
  if (before.arrived == crdt::WallTime() && !facts.is_dated) before.arrived = record.reported();
  change.is_urgent = routing_of(details, intake_.config, {}).is_urgent;
  change.calms = change.kind == ReportedChange::Kind::kFall && !change.is_urgent &&
                 routing_of(record.details.value(), intake_.config, {}).is_urgent;
  change.is_acknowledged = facts.text != before.text && has_acknowledgement_to_end(record, intake_);
  ReportPattern& pattern = listing.pattern;
  pattern = before.after(change);
  pattern.group_source = facts.group_source;
  if (record.omission) pattern.relisted = change.reported;
  const bool is_first = change.kind == ReportedChange::Kind::kFirst ||
                        record.state() != AlertState::kFiring ||
                        (pattern.failed_anew == change.reported &&
                         change.kind == ReportedChange::Kind::kRepeat && facts.members.empty());
  pattern.reports = is_first ? 1 : std::max<std::uint64_t>(before.reports, 1) + 1;
  // Its pages must not get the ids of those from before the record expired.
  if (record.listings.empty() && record.end.at == crdt::WallTime() &&
      context_.is_stored(record.key))
    pattern.failed_anew = change.reported;
  // The pages for earlier reports must not seem to be for this one.
  listing.triggered = std::max({listing.triggered, pattern.failed_anew, pattern.relisted});
  const crdt::WallTime routed_at = std::max(listing.routed_at(), record.rerouted_at());
  pattern.was_muted = pattern.source == SourceKind::kRepeats &&
                      !routing_of(details, intake_.config, routed_at).rings();
  return record.firing() && pattern.failed_anew == change.reported;
}

std::optional<Closure> ReportWriter::closure_overruled_by(const Listing& listing,
                                                          const AlertRecord& record,
                                                          const Placement& placement,
                                                          bool fails_anew) const {
  const bool is_closed = record.firing() && record.state() == AlertState::kClosed;
  if (is_closed) {
    const Listing& earlier = record.current();
    const bool is_same =
        !fails_anew && listing.sent_start <= earlier.sent_start + kStartsDifferMax &&
        !is_more_severe(intake_.recording.settings, listing.severity, earlier.severity);
    if (is_same || listing.name() == earlier.name()) return record.closure;
  }
  if (!placement.is_closed) return std::nullopt;
  // The incident accounts for the firing, although the record does not say so.
  const IncidentFacts& incident = incidents_(listing.incident);
  const Closure* known = record.overruled_closure();
  if (!incident.closure || (known != nullptr && incidents_(known->incident).id == incident.id) ||
      (incident.spares_unanswered() && record.firing() && !is_closed))
    return std::nullopt;
  return closure_by(incident, listing, listing.triggered);
}

bool ReportWriter::store(AlertRecord record, const Alert& alert, const Placement& placement,
                         const ReportFacts& facts) {
  if (intake_.recording.dry_run) return true;
  if (!placement.has_flag && crdt::injected(crdt::Bug::kStormDropsAlerts)) return true;
  collect(record, incidents_, intake_.config, intake_.arrival());
  Listing listing = listing_for(record, placement, facts.time);
  if (payload_.repeats) listing.sent_start = alert.id.start;
  const AlertDetails details = details_for(record, alert, placement, facts);
  const bool fails_anew = add_pattern(listing, record, details, facts);
  auto closure = closure_overruled_by(listing, record, placement, fails_anew);
  std::optional<std::vector<PageEntry>> inherited;
  if (!record.details && !placement.group.empty())
    inherited = take_inherited_pages(context_, placement);
  const bool is_attached = placement.group.empty() && !placement.incident.is_service();
  if (is_attached && placement.is_new &&
      !note_attached(context_, intake_.recording.settings, details, listing,
                     EventType::kAlertFired)) {
    return false;
  }
  if (inherited) {
    listing.pattern.is_from_start = false;
    listing.pattern.source = SourceKind::kUnstated;
  }
  if (closure) {
    listing.triggered = std::max(listing.triggered, record.reported() + kTick);
    closure->version = {listing.triggered, listing.sent_start, listing.severity};
    closure->is_reported_again = true;
    // A record that has expired is empty too, but its document stays.
    closure->had_ended = !context_.is_stored(record.key) && !inherited;
    // A key's report after a closure is a new firing.
    if (!payload_.repeats) {
      listing.pattern.is_from_start = true;
      listing.pattern.source = facts.source;
    }
  }
  const bool is_tried =
      !record.firing() || (record.trial && record.trial->severity != details.severity);
  const oncall::Service* service = intake_.config.service(details.last_service);
  const auto trial =
      is_tried && service != nullptr && service->is_trial
          ? try_alert(context_, intake_.config, intake_.route(alert.labels), alert.labels)
          : std::nullopt;
  std::optional<GroupTurn> turn;
  if (intake_.turns != nullptr && service != nullptr && service->group_by) {
    turn = intake_.turns->take(intake_.config,
                               routing_of(details, intake_.config, listing.routed_at()),
                               alert.labels, record, intake_.arrival());
  }
  const bool is_stored =
      context_.update(record.key, context_.cluster_time(), [&](crdt::Edit& edit) {
        if (is_tried) write_trial(edit, trial);
        if (turn != record.turn) write_turn(edit, turn);
        write_details(edit, details, !record.firing() || closure);
        write_omission(edit, std::nullopt);
        write_listing(edit, record, listing);
        if (closure) return write_closure(edit, *closure);
        for (PageEntry& entry : inherited.value_or(std::vector<PageEntry>())) {
          entry.version = {listing.triggered, listing.sent_start, listing.severity};
          write_page_entry(edit, record, entry);
        }
      });
  if (is_stored) note_report(context_, intake_.config, record, details, listing);
  return is_stored;
}

bool ReportWriter::move(const AlertRecord& record, const Placement& placement) {
  Listing listing = listing_for(record, placement, {});
  listing.sent_start = record.current().sent_start;
  listing.pattern = record.pattern();
  // This is no report, so it must not outdate a resolution that is still on its way to this peer.
  if (listing.triggered > record.reported()) listing.began = listing.triggered = record.reported();
  note_move(context_, record, listing, "");
  return context_.update(record.key, context_.cluster_time(),
                         [&](crdt::Edit& edit) { write_moved_listing(edit, record, listing); });
}

}  // namespace slack::alerts
