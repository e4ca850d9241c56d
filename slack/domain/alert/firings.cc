#include "slack/domain/alert/firings.h"

#include <algorithm>

#include "slack/domain/alert/history_events.h"

namespace slack::alerts {
namespace {

// The record knows the latest firing even if the history lacks its reports.
void complete_from_record(std::vector<AlertFiring>& firings, const AlertRecord& record) {
  if (record.details && firings.empty()) firings.push_back({.started = start_of_firing(record)});
  if (firings.empty()) return;
  AlertFiring& last = firings.back();
  if (!record.details) {
    last.ended = last.ended.value_or(last.events.back().at);
    return;
  }
  if (last.number == 0) last.started = std::min(last.started, start_of_firing(record));
  last.adopt(heading_of(record));
  if (record.state() == AlertState::kFiring) {
    last.ended.reset();
    last.ended_by.clear();
  } else if (!last.ended) {
    last.add(end_event(record));
  }
}

// A page goes on for its other alerts after one has ended.
void drop_later_steps(AlertFiring& firing) {
  if (!firing.ended || firing.ended_by.empty()) return;
  std::set<std::string> shared;
  for (const HistoryEvent& one : firing.events) {
    if (one.type == HistoryType::kPageStarted && one.number > 1) shared.insert(one.page);
  }
  // An incident's closure is dated in whole seconds.
  std::erase_if(
      firing.events, [&, end = *firing.ended + std::chrono::seconds(1)](const HistoryEvent& one) {
        const crdt::WallTime began =
            one.type == HistoryType::kSent ? one.time.value_or(one.at) : one.at;
        return began > end && one.type != HistoryType::kPageStarted && shared.contains(one.page);
      });
}

crdt::Result<void> add_shared_pages(FeatureContext& context, AlertHistory& history) {
  std::map<std::string, std::pair<AlertFiring*, std::uint64_t>>
      starts;  // With their order, by page.
  for (AlertFiring& firing : history.firings) {
    for (const HistoryEvent& event : firing.events) {
      if (event.type != HistoryType::kPageStarted || event.value.empty()) continue;
      starts[event.page] = {&firing, event.order};
      history.first_alerts.insert(event.value);
    }
  }
  for (const std::string& alert : history.first_alerts) {
    const auto document = context.copy_of(history_key(alert));
    if (!document) return document.error();
    for (HistoryEvent& event : read_history(*document)) {
      const auto start = starts.find(event.page);
      if (start == starts.end() || event.type == HistoryType::kPageStarted) continue;
      // An answer precedes the silence that it causes.
      event.order = start->second.second + (event.is_answer() ? 0 : event.order);
      start->second.first->events.push_back(std::move(event));
    }
  }
  for (AlertFiring& firing : history.firings) {
    if (!starts.empty()) sort_events(firing.events);
    drop_later_steps(firing);
  }
  return {};
}

// A record and its history replicate separately, so `last` may be an earlier firing.
bool has_purged_details(const AlertRecord& record, const AlertFiring& last,
                        const crdt::RetentionCutoff& cutoff) {
  if (!record.details || record.state() == AlertState::kFiring) return false;
  const bool is_same = last.ended && record.reported() <= *last.ended + std::chrono::seconds(1);
  const std::string alert = alert_id(record.key);
  return is_same ? is_purged_firing(alert, last.homes, last.started, last.ended, cutoff)
                 : is_purged_firing(alert, {record.current().incident}, start_of_firing(record),
                                    end_event(record).at, cutoff);
}

// No page needs a note, so it goes even while its alert fires.
void drop_purged_notes(AlertHistory& history, crdt::WallTime until) {
  for (AlertFiring& firing : history.firings) {
    std::erase_if(firing.events, [&](const HistoryEvent& one) {
      return one.type == HistoryType::kNoted && one.at < until &&
             history.outdated.insert(one.id).second;
    });
  }
}

}  // namespace

Privacy privacy_of_firing(FeatureContext& context, const AlertFiring& firing) {
  Privacy strictest = firing.heading.is_hidden ? Privacy::kPrivate : Privacy::kPublic;
  for (const std::string& name : firing.homes) {
    const Home home = Home::from_name(name).value_or(Home());
    if (home.is_service() || strictest == Privacy::kPrivate) continue;
    if (const Privacy privacy = privacy_of(context, home.as_incident());
        privacy != Privacy::kPublic)
      strictest = privacy;
  }
  return strictest;
}

crdt::WallTime own_cutoff(const std::string& alert, const crdt::RetentionCutoff& cutoff) {
  if (cutoff.documents().empty()) return {};
  const auto found = cutoff.documents().find(record_key(alert));
  return found == cutoff.documents().end() ? crdt::WallTime() : found->second;
}

bool is_purged_firing(const std::string& alert, const std::set<std::string>& homes,
                      crdt::WallTime started, std::optional<crdt::WallTime> ended,
                      const crdt::RetentionCutoff& cutoff) {
  if (ended && (*ended < cutoff.before() || started < own_cutoff(alert, cutoff))) return true;
  return !cutoff.documents().empty() && std::ranges::any_of(homes, [&](const std::string& name) {
    const auto home = ChannelId::from_name(name);
    return home && cutoff.documents().contains(home->incident_key()) &&
           std::chrono::floor<std::chrono::seconds>(started) <= cutoff.of(home->incident_key());
  });
}

crdt::Result<AlertHistory> load_alert_history(FeatureContext& context, const std::string& alert,
                                              SharedPages shared, crdt::WallTime kept_from) {
  auto record = load_record(context, record_key(alert));
  const auto document = context.copy_of(history_key(alert));
  if (!record || !document) return record ? document.error() : record.error();
  AlertHistory history{*std::move(record), split_firings(read_history(*document))};
  const crdt::RetentionCutoff& cutoff = context.cutoff();
  const crdt::WallTime purged_until = own_cutoff(alert, cutoff);
  // A peer that was cut off can have added to a firing whose start the purge has removed.
  if (purged_until != crdt::WallTime() && !history.firings.empty() &&
      history.firings[0].number == 0)
    history.firings[0].started = std::min(history.firings[0].started, purged_until - kTick);
  complete_from_record(history.firings, history.record);
  history.has_purged_details = !history.firings.empty() &&
                               has_purged_details(history.record, history.firings.back(), cutoff);
  drop_purged_notes(history, purged_until);

  std::erase_if(history.firings, [&](const AlertFiring& firing) {
    const bool is_old = firing.ended && *firing.ended < kept_from;
    // Without a heading, it is not known who may see the firing.
    if (!is_old && !is_purged_firing(alert, firing.homes, firing.started, firing.ended, cutoff))
      return firing.homes.empty();
    for (const HistoryEvent& event : firing.events) history.outdated.insert(event.id);
    return true;
  });
  if (shared == SharedPages::kOnce) return history;
  if (const auto added = add_shared_pages(context, history); !added) return added.error();
  return history;
}

}  // namespace slack::alerts
