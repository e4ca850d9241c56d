#include "slack/domain/alert/decide/attention.h"

#include <algorithm>
#include <array>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/alert/decide/escalation.h"
#include "slack/domain/alert/decide/stored_silence.h"
#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/incident/model/audience.h"

namespace slack::alerts {
namespace {

// A sender that sends no resolutions leaves an alert out for ever.
constexpr std::chrono::hours kOmissionStaleAfter{24};

bool silence_by_sender(AlertCase& alert) {
  const std::optional<Omission>& omission = alert.record.omission;
  if (!omission || (!alert.result.is_heard_of && omission->is_hasty())) return false;
  alert.silence(alert.has_passed(omission->at + kOmissionStaleAfter)
                    ? Silence{Silence::Reason::kStale}
                    : Silence{Silence::Reason::kSender, alert.record.current().actor});
  return true;
}

bool silence_by_closure(AlertCase& alert) {
  const auto until = muted_by_closure(alert.record, alert.routing, alert.around.config);
  const auto is_later = [&](const PageEntry& entry) { return alert.is_covered(entry.version); };
  if (!until || std::ranges::any_of(alert.record.pages, is_later) || alert.has_passed(*until))
    return false;
  alert.silence({Silence::Reason::kClosed, alert.record.closure.value().by, "", until});
  return true;
}

// An edit has unmuted the alert. Its sender will say whether it still fires.
bool silence_until_report(AlertCase& alert, const Chain& chain) {
  const ReportPattern& pattern = alert.record.pattern();
  if (!pattern.was_muted || !alert.routing.rings() || chain.is_running() ||
      alert.record.last_answered_at() >= pattern.arrived ||
      crdt::injected(crdt::Bug::kEditWakesMuted))
    return false;
  const std::optional<crdt::WallTime> stops_at = pattern.stops_at();
  const std::string& service = alert.routing.service;
  alert.silence(stops_at && alert.has_passed(*stops_at)
                    ? Silence{Silence::Reason::kStale}
                    : Silence{Silence::Reason::kNextReport, "",
                              service.empty() ? "alerts" : "services/" + service});
  return true;
}

// A page that a person has asked for runs, whatever its sender or an edit has said before.
bool is_requested(const AlertCase& alert, const Chain& chain) {
  const std::optional<Omission>& omission = alert.record.omission;
  return chain.asked != nullptr && (!omission || chain.asked->at >= omission->at) &&
         (chain.last == nullptr || chain.is_running());
}

// The first reason for silence that applies counts. `policy` is "" if the alert has none.
void attend(AlertCase& alert, const std::string& policy) {
  const Standing standing =
      standing_of(alert.record, alert.routing, alert.around.config.settings, policy);
  if (standing.deciding != nullptr) {
    if (const auto hold = hold_of(alert, *standing.deciding, policy)) {
      alert.result.answer = standing.deciding->given;
      alert.result.is_heard_of = true;
      return alert.silence(*hold);
    }
  }
  const Chain chain = chain_of(alert, policy, standing);
  if (!is_requested(alert, chain) &&
      (silence_by_sender(alert) || silence_by_closure(alert) || silence_until_report(alert, chain)))
    return;
  escalate(alert, chain);
}

// A stale alert belongs to the first step with someone on call, or else to the fallback.
void find_owners(AlertCase& alert, Silence& silence) {
  std::set<std::string>& owners = alert.result.owners;
  for (const std::string& policy : alert.routing.policies)
    owners.merge(alert.around.reach(policy).first_people());
  if (owners.empty()) owners = alert.around.reach(alert.routing.fallback).first_people();
  if (owners.empty()) {
    silence.entry = "safeguards";
  } else {
    silence.by = *owners.rbegin();  // People sort after rooms.
  }
}

bool is_stale(const Assessment& result) {
  return result.silence && result.silence->reason == Silence::Reason::kStale;
}

Assessment assess_firing(const AlertRecord& record, const Routing& routing,
                         const Surroundings& around) {
  AlertCase alert{record, routing, around};
  Assessment& result = alert.result;
  result.is_heard_of = is_heard_of(record, routing, around.config.settings);
  result.silence = routing.silence;
  if (!routing.silence && !routing.is_ignored) {
    for (const std::string& policy : answered_policies(routing)) attend(alert, policy);
  }
  if (is_stale(result)) find_owners(alert, result.silence.value());
  return std::move(result);
}

// Returns the routing with which the present firing has last paged. Only an edit makes it differ.
Routing as_last_paged(const AlertRecord& record, Routing routing) {
  std::set<std::string> policies;
  for (const PageEntry& entry : record.pages) {
    if (!record.is_this_firing(entry.version) || entry.version.reported < record.pattern().rose_at)
      continue;
    routing.severity = entry.version.severity;
    routing.is_urgent = !entry.version.is_quiet;
    if (routing.policies.contains(entry.policy)) policies.insert(entry.policy);
  }
  if (!policies.empty()) routing.policies = std::move(policies);
  return routing;
}

}  // namespace

std::string_view name_of(Attention attention) {
  constexpr std::array<std::string_view, 5> kNames{"", "acknowledged", "muted", "escalating",
                                                   "unattended"};
  return kNames.at(static_cast<std::size_t>(attention));
}

bool Reach::has_anyone_but(const std::string& person) const {
  const auto is_other = [&](const std::string& one) {
    return one != person && !PersonId(one).is_room();
  };
  return std::ranges::any_of(people, [&](const std::set<std::string>& step) {
    return step.contains(person) ? std::ranges::any_of(step, is_other) : !step.empty();
  });
}

std::set<std::string> Reach::first_people() const {
  const auto step = std::ranges::find_if(people, [](const auto& one) { return !one.empty(); });
  return step == people.end() ? std::set<std::string>() : *step;
}

Routing routing_of(const AlertDetails& details, const AlertConfig& config, crdt::WallTime began) {
  if (details.token_service == kSelfService) return route_self_alert(config, details.alert.labels);
  std::set<std::string> fixed;
  for (const std::string& policy : details.fixed_policies)
    fixed.insert(config.renames.present_target(policy));
  if (!fixed.empty()) return {details.severity, std::move(fixed)};
  Routing routing = config.route(details.alert.labels, details.token_service, began);
  if (routing.policies.empty() && routing.service.empty() && !details.last_service.empty())
    routing = config.route(details.alert.labels, details.last_service, began);
  for (const Labels& labels : details.other_labels) {
    Routing other = config.route(labels, details.token_service, began);
    if (other.policies.empty()) continue;
    routing.is_urgent |= other.is_urgent;
    // As within one report, a missing service is paged only for lack of a policy.
    if (routing.lacks_service && !other.lacks_service) routing.policies.clear();
    if (routing.policies.empty()) routing.lacks_service = other.lacks_service;
    if (routing.lacks_service == other.lacks_service) routing.policies.merge(other.policies);
  }
  if (!routing.policies.empty()) routing.silence.reset();
  return routing;
}

Routing routing_of(const AlertRecord& record, const AlertConfig& config) {
  Routing routing = routing_of(record.details.value(), config, record.routed_at());
  routing.fallback = fallback_for(config.safeguards, routing);
  keep_stored_silence(record, config, routing);
  return routing;
}

AlertVersion version_of(const AlertRecord& record, const Routing& routing) {
  return {record.reported(), record.current().sent_start, routing.severity, !routing.is_urgent};
}

Assessment assess(const AlertRecord& record, const Routing& routing, const Surroundings& around) {
  if (record.state() != AlertState::kFiring) return {record.state()};
  Assessment result = assess_firing(record, routing, around);
  if (result.needs.empty()) return result;
  // An edit wakes nobody for a stale alert.
  const Routing before = as_last_paged(record, routing);
  if (before.severity == routing.severity && before.is_urgent == routing.is_urgent &&
      before.policies == routing.policies)
    return result;
  Assessment unedited = assess_firing(record, before, around);
  return is_stale(unedited) ? unedited : result;
}

bool is_heard_of(const AlertRecord& record, const Routing& routing, const Settings& settings) {
  const auto is_covered = [&](const auto& one) {
    return covers(record, routing, settings, one.version);
  };
  return std::ranges::any_of(record.answers, is_covered) ||
         std::ranges::any_of(record.pages, [&](const PageEntry& entry) {
           return entry.progress() && !entry.progress()->reached.empty() && is_covered(entry);
         });
}

bool covers(const AlertRecord& record, const Routing& routing, const Settings& settings,
            const AlertVersion& earlier) {
  return record.is_this_firing(earlier) && covers_severity(earlier, routing, settings);
}

// A severity that has since been renamed or removed counts as the same.
bool covers_severity(const AlertVersion& earlier, const Routing& routing,
                     const Settings& settings) {
  if (earlier.is_quiet && routing.is_urgent) return false;
  if (crdt::injected(crdt::Bug::kAnswerCoversHigherSeverity)) return true;
  return urgency_rank(settings, earlier.severity) <= urgency_rank(settings, routing.severity) ||
         (!earlier.severity.empty() &&
          settings.severity_position(earlier.severity) == settings.severities.size());
}

std::optional<crdt::WallTime> muted_by_closure(const AlertRecord& record, const Routing& routing,
                                               const AlertConfig& config) {
  const Closure* closure = record.overruled_closure();
  if (closure == nullptr || !covers(record, routing, config.settings, closure->version))
    return std::nullopt;
  if (crdt::injected(crdt::Bug::kResolvedAlertStaysClosed))
    return closure->at + std::chrono::years(1);
  // A fast clock may have dated the closure.
  return std::min(closure->at, closure->version.reported) + config.safeguards.mute_after_resolve;
}

std::set<std::string> people_paged(const Assessment& assessment) {
  std::set<std::string> people;
  for (const KeptPage& kept : assessment.kept) {
    if (!kept.hold && kept.progress)
      people.insert(kept.progress->people.begin(), kept.progress->people.end());
  }
  return people;
}

}  // namespace slack::alerts
