#include "slack/domain/alert/history_events.h"

#include <algorithm>

#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/alert/decide/attention.h"
#include "slack/domain/alert/incident_facts.h"
#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/alert/model/wording.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

AlertHeading heading_for(const AlertDetails& details, const Listing& listing) {
  return {alert_name(details.alert), details.last_service, details.severity, listing.incident,
          details.is_private && !listing.is_private};
}

// Such as " (team=payments)": the alert's labels that the matcher has looked at.
std::string matched_labels(const oncall::Matcher& matcher, const Labels& labels) {
  std::set<std::string> names;
  for (const auto& [name, patterns] : matcher.patterns) names.insert(name);
  for (const oncall::LabelTest& test : matcher.tests) names.insert(test.label);
  const std::string text = comma_list(names, [&](const std::string& name) {
    return crdt::concat(name, "=", label_value(labels, name));
  });
  return names.empty() ? "" : " (" + escaped(text, 200) + ')';
}

std::string service_sentences(const EntryNames& entries, const AlertConfig& config,
                              const AlertDetails& details, const Routing& routing) {
  const oncall::Service* service = config.service(routing.service);
  if (service == nullptr) return "";
  std::string text = crdt::concat(details.token_service.empty() ? "It" : "Its token",
                                  " belongs to the service ", entries.service(routing.passed_on_by),
                                  routing.passed_on_by.empty() ? "" : ", which passed it on to ",
                                  entries.service(routing.service), ". ");
  if (!routing.route) return text;
  const oncall::ServiceRoute& route = service->routes.at(*routing.route);
  return crdt::concat(text, "Route ", std::to_string(*routing.route + 1), " matched",
                      matched_labels(route.match, details.alert.labels),
                      route.hours ? " within its hours. " : ". ");
}

std::string explain_route(const EntryNames& entries, const AlertConfig& config,
                          const AlertDetails& details, const Routing& routing) {
  const Labels& labels = details.alert.labels;
  std::string text;
  if (is_self_alert(routing)) {
    text = "Muster has raised it about itself. ";
  } else if (const auto rule = config.rule_for(labels, details.token_service).position) {
    text = crdt::concat("Rule ", std::to_string(*rule + 1), " matched",
                        matched_labels(config.rules.rules.at(*rule).match, labels), ". ");
  }
  text += service_sentences(entries, config, details, routing);
  text += routing.severity.empty()
              ? "Without a severity"
              : "At " + escape(config.settings.severity_label(routing.severity));
  if (routing.silence) return text + ", it pages nobody.";
  if (routing.policies.empty()) return text + ", it has no policy, and goes to the fallback.";
  return crdt::concat(text,
                      routing.is_urgent ? ", it is urgent, and pages "
                                        : ", it is not urgent, and quietly notifies ",
                      comma_list(routing.policies, std::bind_front(&EntryNames::target, entries)),
                      ".");
}

// A repeat or an end must not bring back what `muster forget` has removed.
bool is_forgotten(FeatureContext& context, const Listing& listing) {
  return !context.cutoff().documents().empty() && closures_of(context)(listing.incident).is_purged;
}

HistoryEvent move_event(const AlertDetails& details, const Listing& listing, crdt::WallTime now) {
  return {.type = HistoryType::kAttached,
          .id = history_id({"attached", listing.name()}),
          .at = now,
          .heading = heading_for(details, listing)};
}

}  // namespace

AlertHeading heading_of(const AlertRecord& record) {
  return heading_for(record.details.value(), record.current());
}

crdt::WallTime start_of_firing(const AlertRecord& record) {
  return record.details.value().alert.since.value_or(record.current().first_report());
}

HistoryEvent end_event(const AlertRecord& record) {
  HistoryEvent event{.type = HistoryType::kEnded,
                     .at = record.end.stored_at,
                     .actor = record.end.closed_by,
                     .value = record.end.closed_by.empty() ? kEndedBySender : kEndedByClosing,
                     .number = record.pattern().reports,
                     .time = start_of_firing(record),
                     .heading = heading_of(record)};
  if (record.firing() && record.closure) {
    event.at = record.closure->at;
    event.actor = record.closure->by;
    event.value = kEndedByIncident;
  }
  event.id =
      history_id({event.value, pack(record.reported()), record.firing() ? pack(event.at) : ""});
  return event;
}

HistoryEvent event_of_answer(const Answer& answer) {
  const auto type = static_cast<HistoryType>(static_cast<int>(HistoryType::kAcknowledged) +
                                             static_cast<int>(answer.kind));
  return {.type = type,
          .id = history_id({name_of(type), answer.by, pack(answer.at)}),
          .at = answer.at,
          .actor = answer.by,
          .subject = answer.target,
          .time = answer.mutes() ? std::optional(answer.at + answer.duration) : std::nullopt};
}

HistoryEvent event_of_renewal(const std::string& person, crdt::WallTime at) {
  return {.type = HistoryType::kRenewed,
          .id = history_id({"renewed", person, pack(at)}),
          .at = at,
          .actor = person};
}

HistoryEvent event_of_silence(const Silence& silence) {
  return {.type = HistoryType::kSilenced,
          .actor = silence.by,
          .subject = silence.entry,
          .value = std::string(name_of(silence.reason)),
          .number = silence.follows_answer ? 1U : 0U,
          .time = silence.until};
}

void note_report(FeatureContext& context, const AlertConfig& config, const AlertRecord& before,
                 const AlertDetails& details, const Listing& listing) {
  if (is_forgotten(context, listing)) return;
  const bool was_firing = before.details && before.state() == AlertState::kFiring;
  const bool fires = !was_firing || listing.pattern.reports == 1;
  const crdt::WallTime now = context.cluster_time();
  HistoryEvents events;
  // The peer that took the resolution may not have had the firing.
  if (before.details && !was_firing && !is_forgotten(context, before.current()) &&
      now < end_event(before).at + config.safeguards.keep_ended)
    events.push_back(end_event(before));
  if (fires || details.alert.labels != before.details.value().alert.labels) {
    const Routing routing = routing_of(details, config, listing.routed_at());
    const EntryNames entries(context);
    HistoryEvent event{.type = fires ? HistoryType::kFired : HistoryType::kChanged,
                       .id = history_id({before.key, pack(fires ? listing.start : now)}),
                       .at = now,
                       .actor = listing.actor,
                       .reason = explain_route(entries, config, details, routing),
                       .heading = heading_for(details, listing)};
    event.heading.severity = routing.severity;
    if (fires || event.reason != explain_route(entries, config, before.details.value(),
                                               routing_of(before, config)))
      events.push_back(std::move(event));
  }
  if (!fires && listing.incident != before.current().incident)
    events.push_back(move_event(details, listing, now));
  if (!events.empty()) append_history(context, alert_id(before.key), std::move(events));
}

void note_move(FeatureContext& context, const AlertRecord& before, const Listing& listing,
               const std::string& actor) {
  if (!before.details || listing.incident == before.current().incident) return;
  HistoryEvent event = move_event(*before.details, listing, context.cluster_time());
  event.actor = actor;
  append_history(context, alert_id(before.key), {std::move(event)});
}

void note_end(FeatureContext& context, const std::string& key) {
  const auto record = view_record(context, key);
  if (record && record->details && !record->firing() && !is_forgotten(context, record->current()))
    append_history(context, alert_id(key), {end_event(*record)});
}

}  // namespace slack::alerts
