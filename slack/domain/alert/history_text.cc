#include "slack/domain/alert/history_text.h"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/domain/people/people.h"

namespace slack::alerts {
namespace {

nlohmann::json text_or_nothing(std::string_view text) {
  return text.empty() ? nlohmann::json() : nlohmann::json(text);
}

std::string why_silent(const HistoryEvent& event) {
  const std::string owner =
      event.subject.empty() ? party_text(event.actor) : "the setting " + escape(event.subject);
  const std::map<std::string_view, std::string> clauses{
      {"acknowledged", owner + " has acknowledged it"},
      {"snoozed", owner + " has snoozed it"},
      {"closed", owner + " has closed it"},
      {"maintenance", "of a maintenance window from " + owner},
      {"delay", owner + " delays its first page"},
      {"hours", "it is outside the hours in " + owner},
      {"not_urgent", "it is not urgent by " + owner},
      {"sender", owner + " no longer lists it. It may be silenced or inhibited there"},
      {"next_report", (event.subject.empty() ? "the acknowledgement by " + owner + " has ended"
                                             : "it was muted when it was last reported") +
                          ", and it pages with its next report"},
      {"stale", (event.number > 0 ? "its acknowledgement has ended, and no report has come since"
                                  : "its monitor has stopped reporting it") +
                    (". It is left to " + owner)}};
  const auto found = clauses.find(event.value);
  return found == clauses.end() ? owner + " says so" : found->second;
}

std::string end_sentence(const HistoryEvent& event) {
  const std::string reports =
      event.number > 1 ? " It was reported " + count_of(event.number, "time") + '.' : "";
  if (event.value == kEndedBySender) return "Its monitor resolved it." + reports;
  if (event.value == kEndedByIncident)
    return party_text(event.actor) + " closed its incident." + reports;
  return (event.actor == kPagerActor ? "Muster closed it, because no further report came."
                                     : party_text(event.actor) + " closed it.") +
         reports;
}

// `until` is empty, or such as " until 09:14".
std::string answer_sentence(const HistoryEvent& event, const std::string& until,
                            const EntryNames& entries) {
  const std::string actor = party_text(event.actor);
  const std::string target =
      event.subject.empty() ? "the next step" : entries.target(event.subject);
  switch (event.type) {
    case HistoryType::kAcknowledged:
      return actor + " acknowledged it.";
    case HistoryType::kSnoozed:
      return actor + " snoozed it" + until + '.';
    case HistoryType::kEscalated:
      return actor + " escalated it to " + target + '.';
    case HistoryType::kReassigned:
      return actor + " reassigned it to " + target + '.';
    case HistoryType::kUnacknowledged:
      return actor + " took the answer back.";
    case HistoryType::kCanceled:
      return actor + " canceled its page" + until + '.';
    default:
      return actor + " renewed the acknowledgement.";
  }
}

std::string event_sentence(const HistoryEvent& event, const std::string& until,
                           const EntryNames& entries) {
  const std::string step =
      "Step " + std::to_string(event.number) + " of " + entries.target(event.value);
  const std::string route = party_text(event.subject) + " by " + escape(event.value);
  const bool has_incident = !Home::from_name(event.heading.home).value_or(Home()).is_service();
  switch (event.type) {
    case HistoryType::kFired:
      return has_incident ? "It began to fire, in an incident." : "It began to fire.";
    case HistoryType::kChanged:
      return "A report changed it.";
    case HistoryType::kAttached:
      if (!has_incident)
        return "It moved to the service " + entries.service(event.heading.service) + '.';
      return event.actor.empty() ? "It moved to an incident."
                                 : party_text(event.actor) + " attached it to an incident.";
    case HistoryType::kPageStarted:
      return crdt::concat(
          event.is_quiet ? "A quiet page for " : "A page for ", entries.target(event.subject),
          " began", event.number > 1 ? ", with " + count_of(event.number - 1, "other alert") : "",
          ".");
    case HistoryType::kStep:
      if (PersonId(event.value).is_person())
        return party_text(event.subject) + " was paged by name.";
      return crdt::concat(step, " chose ", party_text(event.subject),
                          PersonId(event.subject).is_person() ? ", who was " : ", which was ",
                          event.text, ".");
    case HistoryType::kStepSkipped:
      return step + " was skipped: " + event.text + '.';
    case HistoryType::kSent:
      return "A message went to " + route + '.';
    case HistoryType::kDelivered:
      return "The message to " + route + " arrived.";
    case HistoryType::kFailed:
      return "A message to " + route + " was not delivered: " + event.text + '.';
    case HistoryType::kSilenced:
      return "It rings nobody" + until + ", because " + why_silent(event) + '.';
    case HistoryType::kUnattended:
      return "It is unattended: nobody has answered, and no step is left.";
    case HistoryType::kNoted:
      return party_text(event.actor) + " noted: " + event.text;
    case HistoryType::kTrimmed:
      return "Some events up to here were removed, because the history was full.";
    case HistoryType::kEnded:
      return end_sentence(event);
    default:
      return answer_sentence(event, until, entries);
  }
}

nlohmann::json folded_json(const char* type, crdt::WallTime time, std::uint64_t count,
                           std::string text) {
  return {
      {"type", type}, {"time", timestamp_text(time)}, {"count", count}, {"text", std::move(text)}};
}

}  // namespace

std::string party_text(std::string_view id) {
  const PersonId who(id);
  if (id == kPagerActor) return "Muster";
  if (is_alert_source(id)) return "its monitor";
  if (who.is_room()) return "the room " + escape(who.name());
  if (who.is_pagerduty_service()) return "the PagerDuty service " + escape(who.name());
  return who.is_token() ? "the token " + escape(who.name()) : mention(id);
}

std::optional<HistoryEvent> latest_step_for(const HistoryEvents& events,
                                            const std::set<std::string>& ids) {
  std::optional<HistoryEvent> step;
  std::map<std::string, std::string> reasons;  // By page.
  for (const HistoryEvent& event : events) {
    if (event.type == HistoryType::kPageStarted) reasons[event.page] = event.reason;
    if (event.type == HistoryType::kStep && ids.contains(event.subject)) step = event;
  }
  if (step && step->reason.empty()) step->reason = reasons[step->page];
  return step;
}

std::string HistoryNarrator::why_chosen(const HistoryEvent& step, std::string_view verb) const {
  const std::string role = PersonId(step.value).is_person()
                               ? "paged by name"
                               : crdt::concat(step.text, " (step ", std::to_string(step.number),
                                              " of ", entries_.target(step.value), ")");
  return crdt::concat(step.reason, step.reason.empty() ? "You " : " You ", verb, " ", role, ".");
}

HistoryNarrator::HistoryNarrator() : name_of_([](std::string_view) { return ""; }) {}

HistoryNarrator::HistoryNarrator(FeatureContext& context, ReaderClock reader)
    : name_of_([names = std::make_shared<users::NameCache>(context)](std::string_view id) {
        return (*names)(id);
      }),
      reader_(std::move(reader)),
      entries_(context) {}

std::string HistoryNarrator::markup_of(const HistoryEvent& event) const {
  const std::string text = capitalized(
      event_sentence(event, event.time ? " until " + absolute_time(*event.time) : "", entries_));
  if (event.reason.empty()) return text;
  return event.page.empty() ? text + ' ' + event.reason : event.reason + ' ' + text;
}

std::string HistoryNarrator::plain(std::string_view markup) const {
  return with_reader_times(to_prose(markup, name_of_), reader_);
}

nlohmann::json HistoryNarrator::json_of(const std::string& alert, const HistoryEvent& event) const {
  nlohmann::json out{{"id", alert + '/' + crdt::to_hex(crdt::big_endian(event.id))},
                     {"type", name_of(event.type)},
                     {"time", timestamp_text(event.at)},
                     {"text", plain(markup_of(event))}};
  if (!event.actor.empty()) out["actor"]["id"] = event.actor;
  if (!event.subject.empty()) out["subject"] = event.subject;
  if (!event.page.empty()) out["page"] = event.page;
  if (!event.value.empty() && event.type != HistoryType::kPageStarted) out["value"] = event.value;
  if (event.time && (event.is_answer() || event.type == HistoryType::kSilenced))
    out["until"] = timestamp_text(*event.time);
  if (event.type == HistoryType::kPageStarted) out["count"] = event.number;
  if (event.type == HistoryType::kSent)
    out.update(
        {{"message", crdt::to_hex(crdt::big_endian(event.number))}, {"urgent", !event.is_quiet}});
  return out;
}

nlohmann::json HistoryNarrator::json_of(const AlertHistory& history) const {
  const std::string alert = alert_id(history.record.key);
  const std::vector<AlertFiring>& firings = history.firings;
  nlohmann::json events = nlohmann::json::array();
  std::uint64_t folded = 0;
  for (std::size_t i = 0; i < firings.size(); ++i) {
    const AlertFiring& firing = firings[i];
    folded += firing.removed_before;
    if (i > 0 && i + 1 < firings.size() && firing.is_uneventful() &&
        firings[i - 1].is_uneventful()) {
      ++folded;
      continue;
    }
    if (const std::uint64_t count = std::exchange(folded, 0); count > 0) {
      events.push_back(
          folded_json("history.flapped", firing.started, count,
                      "In between, it fired and ended " + count_of(count, "more time") + '.'));
    }
    if (firing.number == 0)
      events.push_back(json_of(alert, {.at = firing.started, .heading = firing.heading}));
    // Each side of a partition can have recorded the start and the end.
    std::set<std::string> shown;
    for (const HistoryEvent& event : firing.events) {
      const bool is_bound = event.type == HistoryType::kFired || event.type == HistoryType::kEnded;
      if (!is_bound || event.value == kEndedByIncident || shown.insert(event.value).second)
        events.push_back(json_of(alert, event));
    }
    if (firing.ended || history.record.pattern().reports <= 1) continue;
    const ReportPattern& pattern = history.record.pattern();
    events.push_back(folded_json(
        "history.repeated", pattern.arrived, pattern.reports,
        "Its monitor has reported it " + count_of(pattern.reports, "time") + " so far."));
  }
  std::stable_sort(
      events.begin(), events.end(),
      [](const nlohmann::json& a, const nlohmann::json& b) { return a.at("time") < b.at("time"); });
  return events;
}

nlohmann::json heading_json(const std::string& alert, const AlertHeading& heading) {
  const auto home = Home::from_name(heading.home);
  return {{"id", alert},
          {"title", plain_text(heading.title)},
          {"service", text_or_nothing(heading.service)},
          {"severity", text_or_nothing(heading.severity)},
          {"incident", text_or_nothing(home && !home->is_service() ? heading.home : "")}};
}

}  // namespace slack::alerts
