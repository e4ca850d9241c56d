#include "slack/features/paging/work/alert_watch.h"

#include <algorithm>
#include <utility>

#include "slack/domain/alert/wording.h"
#include "slack/domain/incident/render/phrases.h"

namespace slack::paging {
namespace {

constexpr std::string_view kActiveRowPrefix = "a ";
constexpr std::size_t kNamedAlertsMax = 5;  // The text of the first must still fit into a push.
constexpr std::chrono::minutes kHandoffLookAhead{2};  // Each alert is assessed more often.

bool is_member_of(const WatchedAlert& alert, const std::string& page) {
  return std::ranges::count(alert.record.pages, page, &alerts::PageEntry::page) > 0;
}

}  // namespace

AlertWatch::Moment::Moment(AlertWatch& watch)
    : setup_(watch.context_),
      maintenance_(watch.context_),
      around_{
          setup_.peer().now,
          watch.config_.value(),
          maintenance_,
          alerts::incidents_of(watch.context_),
          [this](const std::string& target) -> const alerts::Reach& { return reach_of(target); },
          [&watch, now = setup_.peer().now](crdt::WallTime time) {
            const auto known = watch.future_times_.find(time);
            if (known != watch.future_times_.end()) return known->second;
            return time <= now ? time : watch.future_times_[time] = now;
          }} {
  // No wait that begins with such a time is longer than a day.
  auto& times = watch.future_times_;
  times.erase(times.begin(), times.lower_bound(around_.now - std::chrono::days(1)));
}

const alerts::Reach& AlertWatch::Moment::reach_of(const std::string& target) {
  const auto [found, added] = reaches_.try_emplace(target);
  alerts::Reach& reach = found->second;
  if (added) reach.policy = setup_.policy_for(target);
  if (!added || !reach.policy) return reach;
  const crdt::WallTime now = around_.now;
  for (const PolicyStep& step : reach.policy->steps) {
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

alerts::Assessment AlertWatch::Moment::assess(WatchedAlert& alert) const {
  if (!alert.routing)
    alert.routing = alerts::routing_of(alert.record.details.value(), around_.config);
  return alerts::assess(alert.record, *alert.routing, around_);
}

const alerts::AlertConfig* AlertWatch::config() {
  if (!is_config_current_) {
    if (auto loaded = alerts::load_alert_config(context_, settings_.get(context_))) {
      config_ = *std::move(loaded);
      is_config_current_ = true;
      for (auto& [key, alert] : alerts_) alert.routing.reset();
    }
  }
  return config_ ? &*config_ : nullptr;
}

std::set<ChannelId> AlertWatch::changed(const std::string& key) {
  const auto record = alerts::load_record(context_, key);
  if (!record) return {};
  std::set<std::string> names;
  for (const alerts::PageEntry& entry : record->pages) names.insert(entry.incident);
  if (const auto known = alerts_.extract(key))
    names.insert(known.mapped().record.current().incident);
  if (record->details) {
    const std::string& incident = record->current().incident;
    names.insert(incident);
    if (record->firing()) {
      index_.add({incident, key});
      context_.local_rows().put(std::string(kActiveRowPrefix) + incident, "");
    }
  }
  std::set<ChannelId> incidents;
  for (const std::string& name : names) {
    if (const auto id = ChannelId::from_name(name)) incidents.insert(*id);
  }
  return incidents;
}

std::vector<WatchedAlert*> AlertWatch::alerts_in(const ChannelId& incident, bool& is_complete) {
  std::vector<WatchedAlert*> found;
  for (const alerts::AlertIndex::Row& row : index_.rows_of(incident)) {
    auto known = alerts_.find(row.key);
    if (known == alerts_.end()) {
      auto record = alerts::load_record(context_, row.key);
      is_complete &= record.has_value();
      if (!record) continue;
      if (record->details && record->firing()) {
        alerts::Alert& alert = record->details->alert;
        std::string name = alerts::alert_name(alert);
        alert = {.id = alert.id, .labels = std::move(alert.labels), .since = alert.since};
        known = alerts_.emplace(row.key, WatchedAlert{*std::move(record), std::move(name)}).first;
      }
    }
    if (known != alerts_.end() && known->second.record.current().incident == row.incident) {
      found.push_back(&known->second);
    } else {
      index_.remove(row);
    }
  }
  std::ranges::stable_sort(
      found, {}, [](const WatchedAlert* alert) { return alert->record.details.value().rank; });
  return found;
}

void AlertWatch::set_active(const ChannelId& incident, bool is_active) {
  const std::string row = std::string(kActiveRowPrefix) + incident.name();
  if (is_active) return context_.local_rows().put(row, "");
  context_.local_rows().erase(row);
  for (const alerts::AlertIndex::Row& one : index_.rows_of(incident)) alerts_.erase(one.key);
}

std::vector<ChannelId> AlertWatch::active_incidents() const {
  std::vector<ChannelId> incidents;
  context_.local_rows().scan(kActiveRowPrefix, {}, [&](crdt::BytesView row, const auto&) {
    if (const auto id = ChannelId::from_name(row.substr(kActiveRowPrefix.size())))
      incidents.push_back(*id);
    return true;
  });
  return incidents;
}

bool AlertWatch::describe(FoundPage& found) {
  if (!found.page || !found.page->has_alerts || config() == nullptr) return true;
  const Page& page = *found.page;
  bool is_complete = true;
  bool is_needed = false;
  Moment moment(*this);
  std::vector<WatchedAlert*> firing;
  for (WatchedAlert* alert : alerts_in(found.incident, is_complete)) {
    if (!is_member_of(*alert, page.id)) continue;
    const alerts::Assessment assessment = moment.assess(*alert);
    if (assessment.state != alerts::AlertState::kFiring) continue;
    is_needed |= std::ranges::any_of(assessment.kept, [&](const alerts::KeptPage& kept) {
      return kept.id == page.id && !kept.hold;
    });
    firing.push_back(alert);
    found.alerts.push_back({alerts::alert_id(alert->record.key), alert->name});
    found.began = std::min(found.began, alert->record.current().first_report());
  }
  const std::vector<PagedAlert> unknown = unknown_alerts(context_, found.incident, page);
  found.alerts.insert(found.alerts.end(), unknown.begin(), unknown.end());
  if (!firing.empty() && unknown.empty())
    found.text = text_of_alerts(context_, firing, page.alerts.count, false);
  return is_needed || !is_complete || !unknown.empty();
}

std::string public_name_of(const WatchedAlert& alert) {
  return alert.record.is_hidden() ? "A private alert" : alert.name;
}

std::string text_of_alerts(FeatureContext& context, const std::vector<WatchedAlert*>& alerts,
                           std::size_t total, bool is_public) {
  std::vector<std::string> names;
  for (const WatchedAlert* alert : alerts) {
    if (names.size() == kNamedAlertsMax) break;
    names.push_back(is_public ? public_name_of(*alert) : alert->name);
  }
  std::string text = names.front();
  const auto first = alerts::load_record(context, alerts.front()->record.key);
  if (first && first->details && !(is_public && first->is_hidden()))
    text = alerts::alert_text(first->details->alert, first->details->token);
  if (std::max(alerts.size(), total) == 1) return text;
  // The others have ended, unless this peer lacks them. An answer covers them, so they are counted.
  const std::string count = total > alerts.size()
                                ? std::to_string(alerts.size()) + " of " + count_of(total, "alert")
                                : count_of(alerts.size(), "alert");
  return count + ": " + listed_some(names, alerts.size()) + '\n' + text;
}

}  // namespace slack::paging
