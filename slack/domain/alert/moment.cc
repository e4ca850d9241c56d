#include "slack/domain/alert/moment.h"

#include <algorithm>

#include "slack/base/ids/person_id.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/model/history.h"
#include "slack/domain/oncall/contacts/provider.h"

namespace slack::alerts {

Moment::Moment(FeatureContext& context, const AlertConfig& config, FutureTimes& future_times)
    : context_(context),
      incidents_(incidents_of(context)),
      setup_(context),
      maintenance_(setup_.peer(), config.maintenance, config.renames),
      around_{setup_.peer().now,
              config,
              maintenance_,
              [this](const std::string& target) -> const std::optional<oncall::Policy>& {
                return policy_of(target);
              },
              [this](const std::string& target) -> const Reach& { return reach_of(target); },
              [this](const std::string& target) { return setup_.has_someone_present(target); },
              [this](const std::string& target, const std::string& fallback) {
                return setup_.falls_back(target, fallback);
              },
              [&future_times, now = setup_.peer().now](crdt::WallTime time) {
                const auto known = future_times.find(time);
                if (known != future_times.end()) return known->second;
                return time <= now ? time : future_times[time] = now;
              },
              [this](const oncall::Hours& hours) { return opening_of(hours); },
              [this](const std::string& user) { return setup_.has_left(user); },
              [this](const std::string& user) {
                return PersonId(user).is_person() ? setup_.deactivation_of(user) : std::nullopt;
              },
              [this](const std::string& incident, const std::string& user, crdt::WallTime since) {
                return worked_at(incident, user, since);
              },
              [this](const std::string& user) { return absence_start_of(user); }} {
  if (const auto since = context.isolation().deserted_since) {
    around_.deserted_since =
        around_.now - std::chrono::floor<crdt::WallClock::duration>(context.now().steady - *since);
  }
  // No wait that begins with such a time is longer than a snooze.
  future_times.erase(future_times.begin(), future_times.lower_bound(around_.now - kSnoozeMax));
}

Assessment Moment::assess(const AlertRecord& record) const {
  return assess(record, routing_of(record, around_.config));
}

Assessment Moment::assess(AlertRecord record, const Routing& routing) const {
  collect(record);
  return assess_collected(record, routing);
}

Assessment Moment::assess_collected(const AlertRecord& record, const Routing& routing) const {
  Assessment result = alerts::assess(record, routing, around_);
  std::erase_if(result.kept, [&](const KeptPage& kept) {
    if (kept.use != KeptPage::Use::kUnsentMessages) return false;
    const Page* page = incident(kept.incident).find_page(kept.id);
    return page == nullptr || !has_unsent_message(*page);
  });
  // A page belongs in the incident that is about to show the alert.
  for (PageNeed& need : result.needs) {
    need.is_doubtful |=
        is_unlisted(record, incidents_) || !incident(record.current().incident).is_readable;
  }
  return result;
}

// Whether a message has not been tried yet, or is still being retried. A direct message does not
// stand in for another contact, which may be waiting behind requests that hang.
bool Moment::has_unsent_message(const Page& page) const {
  const auto is_retried = [&](const auto& failed) {
    return !failed.second.final && page.failure_of(failed.first) != nullptr;
  };
  const auto is_untried = [&](const std::string& user) {
    const bool needs_other = std::ranges::any_of(
        setup_.contacts_for_page(user, page.alerts.is_quiet),
        [](const oncall::Contact& one) { return one.provider->name != oncall::kDirectMessages; });
    const std::string direct = crdt::concat(user, " ", oncall::kDirectMessages, " ");
    const auto is_theirs = [&](const auto& outcome) {
      return outcome.first.starts_with(user + ' ') &&
             !(needs_other && outcome.first.starts_with(direct));
    };
    return std::ranges::none_of(page.sent, is_theirs) &&
           std::ranges::none_of(page.failed, is_theirs);
  };
  return std::ranges::any_of(page.failed, is_retried) ||
         std::ranges::any_of(page.people(), is_untried);
}

crdt::WallTime Moment::worked_at(const std::string& incident, const std::string& user,
                                 crdt::WallTime since) {
  const Home& home = incidents_(incident).id;
  if (home.is_service()) return since;
  const ChannelId& id = home.as_incident();
  Work& work = work_[id];
  if (since < work.read_from) {
    work.read_from = std::chrono::floor<std::chrono::hours>(since);
    const auto document = context_.copy_of(id.incident_key());
    const auto history =
        document ? load_history(context_, id, *document, work.read_from) : document.error();
    if (!history) return since;
    for (const Activity& one : *history) {
      if (is_work(one)) work.latest[one.actor] = std::max(work.latest[one.actor], one.time);
    }
  }
  for (const auto& [actor, time] : work.latest) {
    if (actor == user || PersonId(actor).is_person()) since = std::max(since, time);
  }
  return since;
}

std::optional<crdt::WallTime> Moment::absence_start_of(const std::string& user) {
  for (const oncall::Absence& one : setup_.absences(user)) {
    if (one.end > around_.now) return one.start;
  }
  return std::nullopt;
}

const std::optional<oncall::Policy>& Moment::policy_of(const std::string& target) {
  const auto [found, added] = policies_.try_emplace(target);
  if (added) found->second = setup_.policy_before_fallback(target);
  return found->second;
}

const Reach& Moment::reach_of(const std::string& target) {
  const auto [found, added] = reaches_.try_emplace(target);
  Reach& reach = found->second;
  const std::optional<oncall::Policy>& policy = policy_of(target);
  if (!added || !policy) return reach;
  for (const oncall::PolicyStep& step : policy->steps)
    reach.people.push_back(setup_.candidates_of(step, around_.now));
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
