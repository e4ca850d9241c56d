#include "slack/domain/changes/forecast.h"

#include <algorithm>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/alert/attention.h"
#include "slack/domain/alert/coverage.h"
#include "slack/domain/alert/heartbeat_keys.h"
#include "slack/domain/oncall/service_keys.h"
#include "slack/domain/oncall/shifts.h"
#include "slack/runtime/feature/token_service.h"

namespace slack::changes {
namespace {

constexpr std::chrono::weeks kForecastSpan{1};

bool is_within(const auto& times, crdt::WallTime time) {
  return std::ranges::any_of(
      times, [&](const auto& one) { return one.first <= time && time < one.second; });
}

// Returns ":" and the start of the hash for the sender of a service's key, and otherwise "".
std::string key_suffix_of(const std::string& token) {
  return token.starts_with(kServiceKeyTokenPrefix) ? token.substr(shared_key_name(token).size())
                                                   : "";
}

}  // namespace

Forecaster::Forecaster(const ApplyPreview& values, oncall::OnCallSetup& setup)
    : now_(setup.peer().now), config_(alerts::alert_config_of(values)) {
  for (const std::string_view family : oncall::kTargetKeys) {
    for (const std::string& name : setup.names(family)) {
      if (const auto policy = targets_.contains(name) ? std::nullopt : setup.policy_for(name))
        targets_[name] = {staffed_times(*policy, setup), policy->delay};
    }
  }
  for (const auto& [name, service] : config_.services) {
    for (const std::string& hash : service.keys)
      senders_[key_suffix_of(oncall::key_sender_name(name, hash))] = {name};
    if (!service.holds(true)) continue;
    oncall::Zone zone(service.hours.value().zone, setup.peer().utc_offset);
    urgent_hours_[name] =
        open_intervals(service.hours.value().periods, zone, {now_, now_ + kForecastSpan});
  }
  for (const std::string& name : setup.names(alerts::kHeartbeatKeys)) {
    const nlohmann::json entry = setup.reader().json(alerts::kHeartbeatKeys, name);
    senders_[name] = {to_lower(trim(string_at(entry, "service"))),
                      alerts::labels_of_heartbeat(name, entry)};
  }
}

Forecaster::Times Forecaster::staffed_times(const oncall::Policy& policy,
                                            oncall::OnCallSetup& setup) const {
  const auto can_be_paged = [&](const std::string& user) {
    return !PersonId(user).is_room() && !setup.contacts(user).empty();
  };
  Times always{{now_, now_ + kForecastSpan}};
  Times times;
  for (const oncall::PolicyStep& step : policy.steps) {
    if (std::ranges::any_of(step.people, can_be_paged)) return always;
    for (const std::string& name : step.schedules) {
      for (const oncall::Shift& shift :
           shifts_between(setup.schedule(name).value_or(oncall::Schedule()),
                          setup.peer().utc_offset, now_, now_ + kForecastSpan)) {
        if (std::ranges::none_of(shift.people, can_be_paged)) continue;
        if (times.empty() || times.back().second != shift.start)
          times.emplace_back(shift.start, shift.end);
        times.back().second = shift.end;
      }
      if (times == always) return always;
    }
  }
  return times;
}

void Forecaster::add_target(Forecast& forecast, const std::string& name,
                            crdt::WallTime time) const {
  const auto found = targets_.find(name);
  if (found == targets_.end() || !is_within(found->second.staffed, time)) return;
  const std::chrono::seconds delay = found->second.delay;
  forecast.delay = forecast.targets.empty() ? delay : std::min(forecast.delay, delay);
  forecast.targets.insert(name);
}

Forecast Forecaster::operator()(const alerts::AlertRecord& record) const {
  const alerts::AlertDetails& details = record.details.value();
  const bool is_heartbeat = record.is_heartbeat();
  const std::string name = is_heartbeat
                               ? std::string(label_value(details.alert.labels, "heartbeat"))
                               : key_suffix_of(details.token);
  const auto sender = senders_.find(name);
  if (sender == senders_.end() && (is_heartbeat || !name.empty())) return {.is_dropped = true};
  const Labels& labels = is_heartbeat ? sender->second.labels : details.alert.labels;
  const alerts::Routing routing =
      details.fixed_policies.empty()
          ? config_.route(labels, name.empty() ? details.token_service : sender->second.service)
          : routing_of(details, config_);
  Forecast forecast{.service = routing.service,
                    .is_urgent = routing.is_urgent,
                    .is_private = routing.is_private,
                    .is_dropped = routing.is_ignored};
  if (routing.silence) return forecast;

  crdt::WallTime time = now_;
  if (record.state() != alerts::AlertState::kFiring)
    time +=
        ((record.current().first_report() - now_) % kForecastSpan + kForecastSpan) % kForecastSpan;
  for (const std::string& policy : routing.policies) add_target(forecast, policy, time);
  if (forecast.targets.empty()) {
    add_target(forecast, config_.safeguards.fallback, time);
    forecast.is_fallback = true;
    forecast.delay = {};
  }
  const auto hours = urgent_hours_.find(routing.service);
  forecast.waits_for_hours = hours != urgent_hours_.end() && !is_within(hours->second, time);
  return forecast;
}

}  // namespace slack::changes
