#include "slack/features/alerts/store/events.h"

#include <algorithm>

#include <set>
#include "crdt/base/hash64.h"
#include "crdt/base/injected_bugs.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/printable.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/alert/decide/attention.h"
#include "slack/domain/alert/decide/hold.h"
#include "slack/domain/alert/history_events.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/alerts/show/demands.h"
#include "slack/features/alerts/store/report_writer.h"
#include "slack/features/alerts/store/tested_labels.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kAmendedTextBytesMax = 4096;
constexpr std::size_t kStoredMembersMax = 2000;  // Their hashes must fit into one value.

crdt::WallTime in_whole_ticks(crdt::WallTime time) {
  return std::chrono::floor<std::chrono::milliseconds>(time);
}

// A sender's clock may be behind, but its events cannot be from the future.
crdt::WallTime time_of_event(const Intake& intake, const AlertEvent& event) {
  const crdt::WallTime now = intake.recording.context.cluster_time();
  return in_whole_ticks(std::min(event.time.value_or(now), now));
}

// Whether an open incident lists the firing. If not, moves `start` past the closing of its own.
crdt::Result<bool> is_in_open_incident(FeatureContext& context, const Listing& listing,
                                       crdt::WallTime& start) {
  if (listing.group.empty()) return true;
  const auto incident = ChannelId::from_name(listing.incident);
  if (!incident) return false;
  const auto episode = load_episode(context, *incident);
  if (!episode) return episode.error();
  const auto closed_at = *episode ? (*episode)->closed_at : std::nullopt;
  if (!closed_at) return true;
  auto group = load_group(context, listing.group);
  if (!group) return group.error();
  const Episode* open = group->open_episode();
  if (open != nullptr && open->firings.contains(listing.id())) return true;
  start = std::max(start, in_whole_ticks(*closed_at) + kTick);
  return false;
}

struct TriggeredFiring {
  crdt::WallTime start;
  std::string severity;
  bool is_new = true;
};

// Returns the firing that a trigger at `time` continues or begins. A higher severity begins one, so
// that it is shown and paged even if the earlier page is acknowledged or held. A new start is a
// whole minute if possible, so that peers that get the same trigger open the same incident.
crdt::Result<TriggeredFiring> firing_for_trigger(const Recording& recording,
                                                 const AlertRecord& record, crdt::WallTime time,
                                                 const std::string& severity) {
  crdt::WallTime start = std::max<crdt::WallTime>(std::chrono::floor<std::chrono::minutes>(time),
                                                  record.end.at + kTick);
  // The record shows its latest firing, so one from before a closed one cannot go on, even if its
  // own incident has been reopened.
  crdt::WallTime last_closed;
  for (auto listing = record.listings.rbegin(); listing != record.listings.rend(); ++listing) {
    if (record.has_ended(*listing)) continue;
    const auto is_open = is_in_open_incident(recording.context, *listing, start);
    if (!is_open) return is_open.error();
    if (!*is_open) last_closed = std::max(last_closed, listing->start);
    if (*is_open && listing->start >= last_closed &&
        !is_more_severe(recording.settings, severity, listing->severity))
      return TriggeredFiring{listing->start, listing->severity, false};
    start = std::max(start, listing->start + kTick);
  }
  return TriggeredFiring{start, severity};
}

ReportFacts facts_of(const AlertEvent& event, crdt::WallTime time) {
  std::set<std::uint32_t> members;
  for (const std::string& member : event.members) {
    if (members.size() < kStoredMembersMax)
      members.insert(static_cast<std::uint32_t>(crdt::hash64(member)));
  }
  return {.time = time,
          .is_dated = event.time.has_value(),
          .failing_since = event.failing_since,
          .members = {members.begin(), members.end()},
          .source = event.source,
          .text = event.has_own_key ? 0 : gist_of(event),
          .key = event.key};
}

// A report with an unknown status is often a mistyped resolution, which has little besides the key.
void keep_known_details(Alert& alert, const AlertEvent& event, const AlertRecord& record) {
  if (!event.has_unknown_status || !record.firing() || !record.details) return;
  const Alert& known = record.details->alert;
  if (event.severity.empty()) alert.labels = known.labels;
  if (event.title != event.key) return;
  alert.title = known.title;
  set_label(alert.labels, "alertname", std::string(label_value(known.labels, "alertname")));
  alert.annotations = known.annotations;
  set_label(alert.annotations, "note", printable_text(event.note));
}

// A peer that is cut off closes no silent alert, but it may be the sole survivor. An earlier answer
// must not cover a report that comes after `close_after`, so that report closes the alert first.
crdt::Result<AlertRecord> close_if_overdue(const Intake& intake, AlertRecord record) {
  FeatureContext& context = intake.recording.context;
  if (!context.isolation().is_cut_off || intake.recording.dry_run || !record.firing() ||
      !record.details || record.is_heartbeat())
    return record;
  const Routing routing = routing_of(record, intake.config);
  const crdt::WallTime now = intake.arrival();
  if (!routing.close_after ||
      now < std::max(record.reported(), record.pattern().arrived) + *routing.close_after)
    return record;
  AlertRecord collected = record;
  collect(collected, incidents_of(context), intake.config, now);
  if (!is_heard_of(collected, routing, intake.config.settings)) return record;
  if (!context.update(record.key, now, [&](crdt::Edit& edit) {
        write_end(edit, record, std::string(kPagerActor), now);
      })) {
    return alerts_not_stored();
  }
  note_end(context, record.key);
  return load_record(context, record.key);
}

crdt::Result<Receipt> receive_trigger(const Intake& intake, const AlertEvent& event,
                                      AlertRecord record) {
  const Recording& recording = intake.recording;
  const crdt::WallTime time = time_of_event(intake, event);
  if (event.time && time < record.end.at) return Receipt{IntakeAction::kRepeated};
  Alert alert = alert_to_route(intake, event,
                               std::string_view(recording.actor).substr(kAlertActorPrefix.size()));
  keep_known_details(alert, event, record);
  const auto firing =
      firing_for_trigger(recording, record, time, intake.route(alert.labels).severity);
  if (!firing) return firing.error();
  // A sender's retry must not open an incident after a person has closed the first.
  const auto is_retried = [&](const Listing& one) {
    return one.triggered == time &&
           !is_more_severe(recording.settings, firing->severity, one.severity);
  };
  if (event.time && firing->is_new && std::ranges::any_of(record.listings, is_retried))
    return Receipt{IntakeAction::kRepeated};
  alert.id = {firing->start, crdt::request_id_of({record.key}).high};
  alert.since = time;
  if (!intake.admits(record, alert.labels, false)) return Receipt{};
  Payload payload{.group_key = record.key, .group_labels = {}, .alerts = {alert}, .repeats = false};
  if (const auto placement = place_without_group(intake, record, alert)) {
    const bool rises = firing->is_new && record.firing();
    if (!ReportWriter(intake, payload)
             .store(std::move(record), alert, *placement, facts_of(event, time)))
      return alerts_not_stored();
    return rises ? Receipt{IntakeAction::kUpdated, placement->incident} : receipt_of(*placement);
  }
  const auto placed = place_alerts(intake, payload);
  if (!placed) return placed.error();
  if (!placed->placements.empty()) {
    const Placement& placement = placed->placements.begin()->second;
    if (!ReportWriter(intake, payload)
             .store(std::move(record), alert, placement, facts_of(event, time)))
      return alerts_not_stored();
  }
  return placed->receipt;
}

crdt::Result<Receipt> receive_resolution(const Intake& intake, const AlertEvent& event,
                                         AlertRecord record) {
  const crdt::WallTime time = time_of_event(intake, event);
  if (event.time && time + kTick < record.reported()) return Receipt{IntakeAction::kRepeated};
  if (!intake.admits(record, {}, true)) return Receipt{};
  const bool was_firing = record.firing();
  record.end = {.at = std::max({record.end.at, time, record.reported() + kTick}),
                .stored_at = intake.arrival()};
  auto receipt = note_ended_listings(intake.recording, record);
  if (receipt && was_firing) receipt->action = IntakeAction::kUpdated;
  if (!receipt || intake.recording.dry_run) return receipt;
  const bool stored = intake.recording.context.update(
      record.key, intake.arrival(),
      [&](crdt::Edit& edit) { write_resolution(edit, record, record.end); });
  if (was_firing) note_end(intake.recording.context, record.key);
  return stored ? receipt : alerts_not_stored();
}

bool has_answer_to_last_page(const AlertRecord& record) {
  return !record.pages.empty() &&
         std::ranges::any_of(record.answers, [&](const RecordedAnswer& one) {
           return one.policy && one.number == record.pages.back().number &&
                  record.is_this_firing(one.version) && (one.acknowledges() || one.given.mutes());
         });
}

crdt::Result<Receipt> receive_answer(const Intake& intake, const AlertRecord& own,
                                     Answer::Kind kind) {
  if (own.listings.empty()) return Receipt{IntakeAction::kUnmatched};
  const auto& [context, settings, actor, dry_run] = intake.recording;
  const Listing& listing = own.current();
  Receipt receipt{IntakeAction::kRepeated, Home::from_name(listing.incident)};
  auto record =
      own.details
          ? own
          : load_record(context, inherited_record_key(listing.incident, listing.id().text()));
  if (!record) return record.error();
  if (!record->firing()) return receipt;
  collect(*record, incidents_of(context), intake.config, intake.arrival());
  const Routing routing{listing.severity};
  const crdt::WallTime time = std::max(intake.arrival(), record->last_answered_at() + kTick);
  RecordedAnswer answer{
      version_of(*record, routing), record->next_number(), {.kind = kind, .at = time, .by = actor}};
  if (answer.acknowledges() && record->details)
    answer.policies = answered_policies(routing_of(*record, intake.config));
  const RecordedAnswer* earlier = record->latest_answer();
  // A sender takes back only its own answer, and not that of a person in Muster.
  if (kind == Answer::Kind::kUnacknowledge &&
      (earlier == nullptr || earlier->given.by != actor || earlier->given.kind == kind ||
       has_answer_to_last_page(*record))) {
    return receipt;
  }
  if (earlier != nullptr && !earlier->policy && earlier->given.kind == kind &&
      earlier->number + 1 == answer.number && earlier->given.at >= record->pattern().recurred &&
      (!earlier->policies || earlier->policies == answer.policies) &&
      covers_severity(earlier->version, routing, settings)) {
    return receipt;
  }
  if (!dry_run && !context.update(record->key, answer.given.at,
                                  [&](crdt::Edit& edit) { write_answer(edit, answer); })) {
    return alerts_not_stored();
  }
  if (!dry_run) append_history(context, alert_id(record->key), {event_of_answer(answer.given)});
  if (!record->pages.empty()) receipt.action = IntakeAction::kUpdated;
  return receipt;
}

// The labels stay, so that the alert keeps its route.
crdt::Result<Receipt> receive_amendment(const Intake& intake, const AlertEvent& event,
                                        const AlertRecord& record) {
  if (!record.details) return Receipt{IntakeAction::kUnmatched};
  AlertDetails details = *record.details;
  const auto cut = [](std::string_view text) {
    return to_valid_utf8(printable_text(std::string(text)).substr(0, kAmendedTextBytesMax));
  };
  if (!event.title.empty()) details.alert.title = cut(event.title);
  if (!event.description.empty())
    set_label(details.alert.annotations, "description", cut(event.description));
  if (!event.note.empty()) set_label(details.alert.annotations, "note", cut(event.note));
  Receipt receipt{IntakeAction::kRepeated, Home::from_name(record.current().incident)};
  const crdt::Bytes amended = pack(details);
  if (amended == pack(*record.details) || amended.size() > kDetailBytesMax) return receipt;
  if (!intake.recording.context.update(record.key, intake.arrival(), [&](crdt::Edit& edit) {
        write_details(edit, details, false);
      })) {
    return alerts_not_stored();
  }
  if (!event.note.empty()) {
    append_history(intake.recording.context, alert_id(record.key),
                   {{.type = HistoryType::kNoted,
                     .id = history_id({amended}),
                     .at = intake.arrival(),
                     .actor = intake.recording.actor,
                     .text = escape(cut(event.note))}});
  }
  receipt.action = IntakeAction::kUpdated;
  return receipt;
}

crdt::Result<Receipt> receive_under_key(const Intake& intake, const AlertEvent& event) {
  auto record = load_record(intake.recording.context,
                            key_state_key(intake.recording.actor, intake.token, event.key));
  if (record && event.action == EventAction::kTrigger)
    record = close_if_overdue(intake, *std::move(record));
  if (!record) return record.error();
  if (event.action == EventAction::kTrigger)
    return receive_trigger(intake, event, *std::move(record));
  if (event.action == EventAction::kResolve) return receive_resolution(intake, event, *record);
  if (event.action == EventAction::kAmend) return receive_amendment(intake, event, *record);
  return receive_answer(intake, *record,
                        event.action == EventAction::kAcknowledge ? Answer::Kind::kAcknowledge
                                                                  : Answer::Kind::kUnacknowledge);
}

}  // namespace

std::string key_state_key(std::string_view actor, std::string_view token, std::string_view key) {
  if (crdt::injected(crdt::Bug::kSendersShareAlerts)) token = "";
  return documents::kKeyedAlert.key() +
         to_string(crdt::request_id_of({actor, sender_of(token), key}));
}

std::string event_actor(std::string_view source) {
  return std::string(kAlertActorPrefix).append(source);
}

// An alert that a person has just closed must stay muted when it is reported again.
bool keeps_its_name(const Intake& intake, const AlertRecord& record) {
  return record.firing() ||
         (!record.end.closed_by.empty() &&
          intake.arrival() < record.end.stored_at + intake.config.safeguards.mute_after_resolve);
}

crdt::Result<Receipt> receive_event(const Intake& intake, const AlertEvent& event) {
  if (event.action == EventAction::kIgnore) return Receipt{.key = event.key};
  auto receipt = receive_under_key(intake, event);
  if (receipt) receipt->key = event.key;
  return receipt;
}

}  // namespace slack::alerts
