#include "slack/domain/alert/moment.h"

#include <algorithm>

#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/oncall/provider.h"

namespace slack::alerts {
namespace {

constexpr std::chrono::minutes kHandoffLookAhead{2};  // Each alert is assessed more often.

}  // namespace

Moment::Moment(FeatureContext& context, const AlertConfig& config, FutureTimes& future_times)
    : setup_(context),
      maintenance_(setup_.peer(), config.maintenance),
      around_{setup_.peer().now,
              config,
              maintenance_,
              incidents_of(context),
              [this](const std::string& target) -> const std::optional<oncall::Policy>& {
                return policy_of(target);
              },
              [this](const std::string& target) -> const Reach& { return reach_of(target); },
              [&future_times, now = setup_.peer().now](crdt::WallTime time) {
                const auto known = future_times.find(time);
                if (known != future_times.end()) return known->second;
                return time <= now ? time : future_times[time] = now;
              },
              [this](const oncall::Hours& hours) { return opening_of(hours); },
              [this](const std::string& user) { return setup_.has_left(user); },
              [this](const std::string& user, bool for_quiet_page) {
                return std::ranges::any_of(setup_.contacts_for_page(user, for_quiet_page),
                                           [](const oncall::Contact& contact) {
                                             return contact.provider->name !=
                                                    oncall::kDirectMessages;
                                           });
              }} {
  // No wait that begins with such a time is longer than a snooze.
  future_times.erase(future_times.begin(), future_times.lower_bound(around_.now - kSnoozeMax));
}

Assessment Moment::assess(const AlertRecord& record) const {
  return alerts::assess(record, routing_of(record.details.value(), around_.config), around_);
}

const std::optional<oncall::Policy>& Moment::policy_of(const std::string& target) {
  const auto [found, added] = policies_.try_emplace(target);
  if (added) found->second = setup_.policy_for(target);
  return found->second;
}

const Reach& Moment::reach_of(const std::string& target) {
  const auto [found, added] = reaches_.try_emplace(target);
  Reach& reach = found->second;
  if (added) reach.policy = policy_of(target);
  if (!added || !reach.policy) return reach;
  const crdt::WallTime now = around_.now;
  for (const oncall::PolicyStep& step : reach.policy->steps) {
    reach.staffed.push_back(!setup_.people_to_notify(step, now).empty());
    if (reach.staffed.back()) continue;
    for (const std::string& name : step.schedules) {
      const auto schedule = setup_.schedule(name);
      if (!schedule) continue;
      const crdt::WallTime end =
          shifts_between(*schedule, setup_.peer().utc_offset, now, now + kHandoffLookAhead)[0].end;
      reach.next_handoff = std::min(reach.next_handoff.value_or(end), end);
    }
  }
  return reach;
}

crdt::WallTime Moment::opening_of(const oncall::Hours& hours) {
  for (const auto& [known, time] : openings_) {
    if (known == &hours) return time;
  }
  return openings_.emplace_back(&hours, hours.next_opening(setup_.peer().utc_offset, around_.now))
      .second;
}

}  // namespace slack::alerts
