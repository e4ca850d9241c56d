#include "slack/domain/changes/forecast.h"

#include <algorithm>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/alert/coverage.h"
#include "slack/domain/alert/decide/attention.h"
#include "slack/domain/alert/model/heartbeat_keys.h"
#include "slack/domain/alert/model/severity_names.h"
#include "slack/domain/oncall/entries/shifts.h"
#include "slack/domain/oncall/service_keys.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/runtime/feature/token_service.h"

namespace slack::changes {
namespace {

constexpr std::chrono::weeks kForecastSpan{1};

bool is_within(const auto& times, crdt::WallTime time) {
  return std::ranges::any_of(
      times, [&](const auto& one) { return one.first <= time && time < one.second; });
}

// Returns nothing if none of them is a person with a contact.
std::optional<FirstRing> first_ring_of(const std::vector<std::string>& people,
                                       oncall::OnCallSetup& setup) {
  std::optional<FirstRing> first;
  for (const std::string& user : people) {
    if (PersonId(user).is_room()) continue;
    for (const oncall::Contact& contact : setup.contacts(user)) {
      const FirstRing ring{!setup.is_set_up_on_some_peer(contact), contact.after};
      first = std::min(first.value_or(ring), ring);
    }
  }
  return first;
}

// A record has the latest report, which is often a milder one before the recovery. Routes match the
// sender's word, so the new one is of the same sort: a name, a priority or a usual word.
void raise_to_highest(Labels& labels, const std::string& highest,
                      const alerts::AlertConfig& config) {
  const incident::Settings& settings = config.settings;
  const std::size_t position = settings.severity_position(highest);
  const std::vector<std::string_view> words = alerts::severity_words_at(position);
  const std::string word = to_lower(label_value(labels, "severity"));
  if (words.empty() || word.empty() ||
      settings.severity_position(config.route(labels).severity) <= position)
    return;
  const bool is_priority = word.size() == 2 && word.front() == 'p';
  const std::string usual =
      is_priority ? 'p' + std::to_string(position + 1) : std::string(words.front());
  set_label(labels, "severity", find_severity(settings, word) != nullptr ? highest : usual);
}

}  // namespace

std::string key_suffix_of(const std::string& token) {
  return token.starts_with(kServiceKeyTokenPrefix) ? token.substr(shared_key_name(token).size())
                                                   : "";
}

void Forecaster::read_routes(const ApplyPreview& values) {
  config_ = alerts::alert_config_of(values);
  const auto times_of = [&](const oncall::Hours& hours) {
    return hours.open_times(setup_.peer().utc_offset, {now_, now_ + kForecastSpan});
  };
  for (const auto& [name, service] : config_.services) {
    for (const std::string& hash : service.keys)
      senders_[key_suffix_of(oncall::key_sender_name(name, hash))] = {name};
    if (service.holds(true)) urgent_hours_[name] = times_of(service.hours.value());
  }
  for (const auto& [window, hours] : oncall::declared_windows(setup_.reader()))
    windows_.emplace_back(window,
                          hours ? times_of(hours.value()) : Times{{window.start, window.end}});
  for (const std::string& name : setup_.names(kHeartbeatKeys)) {
    const nlohmann::json entry = setup_.reader().json(kHeartbeatKeys, name);
    senders_[name] = {to_lower(trim(string_at(entry, "service"))),
                      alerts::labels_of_heartbeat(name, entry)};
  }
}

const std::optional<Forecaster::Target>& Forecaster::target(const std::string& name) const {
  const auto [known, is_new] = targets_.try_emplace(name);
  const auto has_it = [&](std::string_view family) { return setup_.reader().has(family, name); };
  if (is_new &&
      (name == oncall::kOperatorsTarget || std::ranges::any_of(oncall::kTargetKeys, has_it))) {
    if (const auto policy = setup_.policy_for(name)) known->second = target_of(*policy);
  }
  return known->second;
}

Forecaster::Target Forecaster::target_of(const oncall::Policy& policy) const {
  const crdt::WallTime end = now_ + kForecastSpan;
  const auto is_room = [](const std::string& user) { return PersonId(user).is_room(); };
  Target target{{}, policy.delay};
  for (const oncall::PolicyStep& given : policy.steps) {
    Step& step = target.steps.emplace_back(
        Step{.wait = given.wait,
             .has_only_rooms = given.schedules.empty() && !given.people.empty() &&
                               std::ranges::all_of(given.people, is_room)});
    const auto add = [&](Staffing& staffing, const oncall::People& people, oncall::Interval time) {
      const auto ring = first_ring_of(people, setup_);
      if (!ring) return;
      Times& times = staffing[*ring];
      if (times.empty() || times.back().second < time.first || time.first < times.back().first)
        times.push_back(time);
      times.back().second = std::max(times.back().second, time.second);
    };
    const auto add_shifts = [&](Staffing& staffing, const oncall::Schedule& schedule) {
      for (const auto& shift : shifts_between(schedule, setup_.peer().utc_offset, now_, end))
        add(staffing, shift.people, {shift.start, shift.end});
    };
    for (const std::string& user : given.people) {
      const Times away = times_of(setup_.absences(user));
      for (const auto& time : oncall::times_without({{now_, end}}, away))
        add(step.present, {user}, time);
      if (!away.empty()) add(step.with_absent, {user}, {now_, end});
    }
    for (const std::string& name : given.schedules) {
      const oncall::Schedule schedule = setup_.schedule(name).value_or(oncall::Schedule());
      add_shifts(step.present, schedule);
      if (!schedule.away.empty()) add_shifts(step.with_absent, schedule.as_planned());
    }
    // No later step can ring sooner, and nobody who is away is needed.
    if (!std::ranges::contains(step.present[FirstRing()], std::pair(now_, end))) continue;
    for (Step& one : target.steps) one.with_absent.clear();
    break;
  }
  return target;
}

bool Forecaster::add_target(Forecast& forecast, const std::string& name, crdt::WallTime time,
                            bool rings_absent) const {
  const std::optional<Target>& found = target(name);
  if (!found) return false;
  std::chrono::seconds elapsed = forecast.is_fallback ? std::chrono::seconds(0) : found->delay;
  for (const Step& step : found->steps) {
    bool waits = step.has_only_rooms;
    for (const auto& [own, times] : rings_absent ? step.with_absent : step.present) {
      if (!is_within(times, time)) continue;
      const FirstRing ring{own.lacks_provider, elapsed + own.delay};
      forecast.ring = forecast.targets.empty() ? ring : std::min(forecast.ring, ring);
      forecast.targets.insert(name);
      waits |= !own.lacks_provider;
    }
    if (waits) elapsed += step.wait;
  }
  return forecast.targets.contains(name);
}

Forecast Forecaster::operator()(const alerts::AlertRecord& record) const {
  const alerts::AlertDetails& details = record.details.value();
  const bool is_heartbeat = record.is_heartbeat();
  const std::string name = is_heartbeat
                               ? std::string(label_value(details.alert.labels, "heartbeat"))
                               : key_suffix_of(details.token);
  const auto sender = senders_.find(name);
  if (sender == senders_.end() && (is_heartbeat || !name.empty())) return {.is_dropped = true};
  const bool has_ended = record.state() != alerts::AlertState::kFiring;
  Labels labels = is_heartbeat ? sender->second.labels : details.alert.labels;
  if (has_ended && !is_heartbeat) raise_to_highest(labels, details.severity, config_);
  const alerts::Routing routing =
      details.fixed_policies.empty()
          ? config_.route(labels, name.empty() ? details.token_service : sender->second.service,
                          record.routed_at())
          : routing_of(details, config_, record.routed_at());
  crdt::WallTime time = now_;
  if (has_ended)
    time +=
        ((record.current().first_report() - now_) % kForecastSpan + kForecastSpan) % kForecastSpan;
  return forecast_for(routing, labels, time);
}

std::map<std::string, Forecast> Forecaster::heartbeats() const {
  std::map<std::string, Forecast> all;
  for (const auto& [name, sender] : senders_) {
    if (!sender.labels.empty())
      all[name] =
          forecast_for(config_.route(sender.labels, sender.service, now_), sender.labels, now_);
  }
  return all;
}

Forecast Forecaster::forecast_for(const alerts::Routing& routing, const Labels& labels,
                                  crdt::WallTime time) const {
  Forecast forecast{.service = routing.service,
                    .is_urgent = routing.is_urgent,
                    .is_private = routing.is_private,
                    .is_dropped = routing.is_ignored};
  if (routing.silence) return forecast;
  // Rule 2: those who are away ring only if the chain can reach nobody else.
  const std::string fallback = config_.safeguards.fallback_target();
  Forecast spare;
  const bool has_spare = add_target(spare, fallback, time, false);
  for (const std::string& policy : routing.policies) {
    if (!add_target(forecast, policy, time, false) && !has_spare)
      add_target(forecast, policy, time, true);
  }
  forecast.is_fallback = forecast.targets.empty();
  if (forecast.is_fallback) add_target(forecast, fallback, time, !has_spare);
  const auto hours = urgent_hours_.find(routing.service);
  if (hours != urgent_hours_.end() && !is_within(hours->second, time))
    forecast.waits_for = "the service's hours";
  for (const auto& [window, times] : windows_) {
    if (is_within(times, time) && window.matches(labels, routing.service))
      forecast.waits_for = "the end of the maintenance window " + window.id;
  }
  return forecast;
}

}  // namespace slack::changes
