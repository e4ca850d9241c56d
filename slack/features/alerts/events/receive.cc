#include "slack/features/alerts/events/receive.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/alerts/demands.h"
#include "slack/features/alerts/storm.h"

namespace slack::alerts {
namespace {

constexpr std::chrono::milliseconds kTick{1};

crdt::Error event_not_stored() {
  return crdt::Error("this peer could not store the alert; try another one");
}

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
crdt::Result<TriggeredFiring> firing_for_trigger(const Recording& recording, const KeyState& state,
                                                 crdt::WallTime time, const std::string& severity) {
  crdt::WallTime start =
      std::max<crdt::WallTime>(std::chrono::floor<std::chrono::minutes>(time), state.end + kTick);
  for (auto listing = state.listings.rbegin(); listing != state.listings.rend(); ++listing) {
    if (listing->start <= state.end) continue;
    const auto is_open = is_in_open_incident(recording.context, *listing, start);
    if (!is_open) return is_open.error();
    if (*is_open && !is_more_severe(recording.settings, severity, listing->severity))
      return TriggeredFiring{listing->start, listing->severity, false};
    start = std::max(start, listing->start + kTick);
  }
  return TriggeredFiring{start, severity};
}

crdt::Result<Receipt> receive_trigger(const Intake& intake, const AlertEvent& event,
                                      const KeyState& state) {
  const Recording& recording = intake.recording;
  const crdt::WallTime time = time_of_event(intake, event);
  if (event.time && time < state.end) return Receipt{IntakeAction::kRepeated};
  Alert alert = alert_of(event, std::string_view(recording.actor).substr(kAlertActorPrefix.size()));
  const Severity* severity =
      severity_for(recording.settings, intake.rules.rule_for(alert.labels), alert.labels);
  const auto firing =
      firing_for_trigger(recording, state, time, severity == nullptr ? "" : severity->name);
  if (!firing) return firing.error();
  // A sender's retry must not open an incident after a person has closed the first.
  const auto is_retried = [&](const Listing& one) {
    return one.triggered == time &&
           !is_more_severe(recording.settings, firing->severity, one.severity);
  };
  if (event.time && firing->is_new && std::ranges::any_of(state.listings, is_retried))
    return Receipt{IntakeAction::kRepeated};
  alert.id = {firing->start, crdt::request_id_of({state.key}).high};
  alert.since = time;
  auto receipt = receive(
      intake, {.group_key = state.key, .group_labels = {}, .alerts = {alert}, .repeats = false});
  if (!receipt || !receipt->incident || recording.dry_run) return receipt;
  const bool summarized = !receipt->summary.empty();
  const Listing listing{
      firing->start,
      (summarized ? summary_entry(receipt->group, firing->start) : alert.id).fingerprint,
      summarized ? receipt->summary : receipt->group,
      receipt->incident->name(),
      recording.actor,
      std::max({time, firing->start, state.triggered()}),
      firing->severity};
  if (!store_listing(recording.context, state, listing)) return event_not_stored();
  return receipt;
}

// Calls `change` for each listing whose group is readable. The action is kUpdated if it wrote.
template <class Change>
crdt::Result<Receipt> change_listings(Recording recording, const std::vector<Listing>& listings,
                                      Change change) {
  Receipt receipt{IntakeAction::kUnmatched};
  for (const Listing& listing : listings) {
    auto group = load_group(recording.context, listing.group);
    if (!group) return group.error();
    recording.actor = listing.actor;
    Recorder recorder(recording, *std::move(group));
    change(recorder, listing);
    if (!recorder.finish()) return event_not_stored();
    if (recorder.changed()) {
      receipt = {IntakeAction::kUpdated, recorder.changed()};
    } else if (receipt.action != IntakeAction::kUpdated) {
      receipt = {IntakeAction::kRepeated, ChannelId::from_name(listing.incident)};
    }
  }
  return receipt;
}

crdt::Result<Receipt> receive_resolution(const Intake& intake, const AlertEvent& event,
                                         KeyState state) {
  const crdt::WallTime time = time_of_event(intake, event);
  if (event.time && time + kTick < state.triggered()) return Receipt{IntakeAction::kRepeated};
  state.end = std::max({state.end, time, state.triggered() + kTick});
  auto receipt = change_listings(intake.recording, state.listings,
                                 [&](Recorder& recorder, const Listing& listing) {
                                   recorder.end({listing.id(), state.end});
                                 });
  if (receipt && !intake.recording.dry_run && !store_end(intake.recording.context, state))
    return event_not_stored();
  return receipt;
}

// Lists a firing that begins after the key's end, with the text of the one that `listing` names.
// Updates `listing`. Returns false if that text has not reached this peer.
bool report_again(Recorder& recorder, crdt::WallTime end, Listing& listing) {
  Report report;
  std::string title;
  for (const Episode& episode : recorder.group().episodes) {
    if (!episode.declared || !episode.firings.contains(listing.id())) continue;
    report = recorder.report_of(episode, listing.id());
    title = recorder.first_title_of(episode);
  }
  if (report.text.empty() || title.empty()) return false;
  report.id.start = end + kTick;
  report.demand.severity = listing.severity;
  Episode* open = recorder.group().open_episode();
  Episode& target = open != nullptr ? *open : recorder.open(report, title, {report.id});
  recorder.escalate(target, report.demand);
  recorder.list(target, {report}, target.firings.size() + 1);
  listing.start = report.id.start;
  listing.incident = target.incident.name();
  return true;
}

}  // namespace

std::string key_state_key(std::string_view actor, std::string_view token, std::string_view key) {
  return std::string(kKeyStatePrefix) +
         to_string(crdt::request_id_of({actor, sender_of(token), key}));
}

std::string event_actor(std::string_view source) {
  return std::string(kAlertActorPrefix).append(source);
}

crdt::Result<Receipt> receive_event(const Intake& intake, const AlertEvent& event) {
  if (event.action == EventAction::kIgnore) return Receipt{};
  const auto state = load_key_state(intake.recording.context,
                                    key_state_key(intake.recording.actor, intake.token, event.key));
  if (!state) return state.error();
  if (event.action == EventAction::kTrigger) return receive_trigger(intake, event, *state);
  if (event.action == EventAction::kResolve) return receive_resolution(intake, event, *state);
  return change_listings(
      intake.recording, state->listings,
      [](Recorder& recorder, const Listing& listing) { recorder.acknowledge(listing.id()); });
}

bool reconcile_key(FeatureContext& context, const Settings& settings, const std::string& key) {
  const auto state = load_key_state(context, key);
  if (!state) return false;
  const Recording recording{context, settings, {}};
  std::vector<Listing> ended = state->listings;
  std::erase_if(ended, [&](const Listing& listing) { return listing.start > state->end; });
  bool complete = true;
  const auto noted =
      change_listings(recording, ended, [&](Recorder& recorder, const Listing& listing) {
        complete &= recorder.end({listing.id(), state->end});
      });
  if (!noted) return false;
  const bool is_listed = ended.size() < state->listings.size();
  if (is_listed || !state->firing() || crdt::injected(crdt::Bug::kRepeatLostToResolution))
    return complete;
  Listing again = ended.back();
  bool reported = false;
  const auto stored = change_listings(recording, {again}, [&](Recorder& recorder, const Listing&) {
    reported = report_again(recorder, state->end, again);
  });
  return stored && reported && store_listing(context, *state, again) && complete;
}

}  // namespace slack::alerts
