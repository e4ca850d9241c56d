#include "slack/features/paging/pages/alert_watch.h"

#include <algorithm>
#include <utility>

#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/teams.h"
#include "slack/features/paging/pages/page_text.h"
#include "slack/runtime/derived/settings_copy.h"

namespace slack::paging {
namespace {

constexpr std::string_view kActiveRowPrefix = "a ";
constexpr std::size_t kSilentNamesMax = 5;

bool is_member_of(const WatchedAlert& alert, const std::string& page) {
  return std::ranges::contains(alert.record.pages, page, &alerts::PageEntry::page);
}

bool keeps_sending(const alerts::Assessment& assessment, const std::string& page) {
  return std::ranges::any_of(
      assessment.kept, [&](const alerts::KeptPage& kept) { return kept.id == page && !kept.hold; });
}

void name_affected_alerts(FeatureContext& context, const WatchedAlert& alert, FoundPage& found) {
  const auto names =
      alerts::affected_alert_names(context, alert.record.details.value().alert.labels);
  if (names.empty()) return;
  const std::string text = ": " + listed(names);
  found.title += text;
  found.text.insert(std::min(found.text.find('\n'), found.text.size()), text);
}

void add_named(const WatchedAlerts& alerts, const alerts::Headline& headline, FoundPage& found) {
  for (std::size_t i = 0; i < alerts.size(); ++i)
    found.alerts.push_back({alerts::alert_id(alerts[i]->record.key), headline.names[i]});
}

// The title says what still rings, which the incident's may not. Unless this peer has all of the
// page's alerts, the stored text stays.
void put_into_words(AlertWatch& watch, const Settings& settings, const WatchedAlerts& ringing,
                    const WatchedAlerts& silent, bool has_all, FoundPage& found) {
  FeatureContext& context = watch.context();
  PageText now = text_of_alerts(watch, ringing, found.page.value().alerts.count, false);
  add_named(ringing, now.headline, found);
  if (has_all) {
    found.text = std::move(now.text);
    found.names = now.headline.list;
  }
  found.title = title_for(context, settings, ringing, found.text.substr(0, found.text.find('\n')));
  if (is_self_alert(ringing.front()->routing.value()))
    name_affected_alerts(context, *ringing.front(), found);
  if (silent.empty()) return;
  const alerts::Headline rest = headline_of(watch, silent, silent.size(), false);
  add_named(silent, rest, found);
  found.text += "\nAnswered or muted: " + alerts::first_names(rest.names, kSilentNamesMax);
}

}  // namespace

std::set<std::string> former_incidents(const alerts::AlertRecord& record) {
  std::set<std::string> names;
  for (const alerts::PageEntry& entry : record.pages) {
    if (entry.version.reported > record.end.at && entry.incident != record.current().incident)
      names.insert(entry.incident);
  }
  return names;
}

const alerts::Routing& WatchedAlert::route(const alerts::AlertConfig& config) {
  if (!routing) {
    routing = alerts::routing_of(record, config);
  } else if (is_route_outdated) {
    alerts::Routing present = alerts::routing_of(record, config);
    is_rerouted |= present != *routing;
    routing = std::move(present);
  }
  is_route_outdated = false;
  return *routing;
}

alerts::Assessment WatchedAlert::assess(const alerts::Moment& moment) {
  is_unsaved |= !moment.collect(record).empty();
  return moment.assess_collected(record, route(moment.around().config));
}

const alerts::AlertConfig* AlertWatch::config() {
  latest_config_ = alerts::latest_config(context_);
  const std::uint64_t generation = alerts::config_generation(context_);
  if (std::exchange(routed_generation_, generation) != generation) {
    for (auto& [key, alert] : alerts_) alert.is_route_outdated = true;
    policies_.clear();
  }
  return latest_config_;
}

std::set<Home> AlertWatch::changed(const std::string& key) {
  const auto record = alerts::view_record(context_, key);
  if (!record) return {};
  std::set<std::string> names;
  for (const alerts::PageEntry& entry : record->pages) names.insert(entry.incident);
  if (const auto known = alerts_.extract(key)) {
    names.insert(known.mapped().record.current().incident);
    names.merge(former_incidents(known.mapped().record));
    forget_name(known.mapped());
  }
  firing_keys_.erase(key);
  unread_keys_.erase(key);
  if (record->details) {
    const std::string& incident = record->current().incident;
    names.insert(incident);
    if (record->firing()) {
      firing_keys_.insert(key);
      unread_keys_.insert(key);
      index_.add({incident, key});
      for (const std::string& former : former_incidents(*record)) index_.add({former, key});
      if (const auto home = Home::from_name(incident)) set_active(*home, true);
    }
  }
  std::set<Home> incidents;
  for (const std::string& name : names) {
    if (const auto id = Home::from_name(name)) incidents.insert(*id);
  }
  for (const Home& home : incidents) {
    policies_.erase(home);
    owners_.erase(home);
  }
  return incidents;
}

crdt::Result<WatchedAlert*> AlertWatch::watched(const std::string& key) {
  if (const auto known = alerts_.find(key); known != alerts_.end()) return &known->second;
  auto record = alerts::load_record(context_, key);
  if (!record) return record.error();
  if (!record->details || !record->firing()) return nullptr;
  firing_keys_.insert(key);
  unread_keys_.erase(key);
  alerts::Alert& alert = record->details->alert;
  alerts::Caption caption = alerts::caption_of(alert);
  keys_by_name_[caption.name].insert(key);
  alert = {.id = alert.id, .labels = std::move(alert.labels), .since = alert.since};
  return &alerts_.emplace(key, WatchedAlert{*std::move(record), std::move(caption)}).first->second;
}

void AlertWatch::forget_name(const WatchedAlert& alert) {
  std::set<std::string>& keys = keys_by_name_[alert.caption.name];
  keys.erase(alert.record.key);
  if (keys.empty()) keys_by_name_.erase(alert.caption.name);
}

IncidentAlerts AlertWatch::alerts_in(const Home& incident) {
  policies_.erase(incident);
  IncidentAlerts found;
  std::map<std::string, WatchedAlert*> moved;  // After a merge, an alert can have several rows.
  for (const alerts::AlertIndex::Row& row : index_.rows_of(incident)) {
    const auto read = watched(row.key);
    found.is_complete &= read.has_value();
    if (!read) continue;
    WatchedAlert* alert = *read;
    if (alert != nullptr && alert->record.current().incident == row.incident) {
      found.shown.push_back(alert);
    } else if (alert != nullptr && former_incidents(alert->record).contains(row.incident)) {
      moved.emplace(row.key, alert);
    } else {
      index_.remove(row);
    }
  }
  for (const WatchedAlert* alert : found.shown) moved.erase(alert->record.key);
  for (const auto& [key, alert] : moved) found.moved.push_back(alert);
  std::ranges::stable_sort(found.shown, {}, [](const WatchedAlert* alert) {
    return alert->record.details.value().rank;
  });
  return found;
}

void AlertWatch::set_active(const Home& incident, bool is_active) {
  if (active_incidents().contains(incident) != is_active) {
    const std::string row = std::string(kActiveRowPrefix) + incident.name();
    if (is_active) {
      context_.local_rows().put(row, "");
      active_.value().insert(incident);
    } else {
      context_.local_rows().erase(row);
      active_.value().erase(incident);
    }
  }
  if (is_active) return;
  owners_.erase(incident);
  for (const alerts::AlertIndex::Row& one : index_.rows_of(incident)) {
    // An alert that has moved may be waiting for a page in its new incident.
    const auto known = alerts_.find(one.key);
    if (known == alerts_.end() || known->second.needs_page_since) continue;
    if (known->second.record.state() == alerts::AlertState::kFiring) {
      unread_keys_.insert(one.key);
    } else {
      firing_keys_.erase(one.key);
    }
    forget_name(known->second);
    alerts_.erase(known);
  }
}

const std::set<Home>& AlertWatch::active_incidents() {
  if (active_) return *active_;
  std::set<Home>& incidents = active_.emplace();
  context_.local_rows().scan(kActiveRowPrefix, {}, [&](crdt::BytesView row, const auto&) {
    if (const auto id = Home::from_name(row.substr(kActiveRowPrefix.size()))) incidents.insert(*id);
    return true;
  });
  return incidents;
}

const std::set<std::string>& AlertWatch::firing_keys() {
  if (std::exchange(has_all_keys_, true)) return firing_keys_;
  for (const Home& id : active_incidents()) {
    for (alerts::AlertIndex::Row& row : index_.rows_of(id)) firing_keys_.insert(std::move(row.key));
  }
  unread_keys_ = firing_keys_;
  return firing_keys_;
}

WatchedAlerts AlertWatch::namesakes_of(const WatchedAlerts& alerts, std::size_t limit) {
  if (latest_config_ == nullptr) return {};
  std::set<std::string_view> keys;
  std::map<std::string_view, std::set<std::string>> services;  // By name.
  for (WatchedAlert* alert : alerts) {
    keys.insert(alert->record.key);
    services[alert->caption.name].insert(alert->route(*latest_config_).service);
  }
  std::ignore = firing_keys();
  for (const std::string& key : std::exchange(unread_keys_, {})) std::ignore = watched(key);
  WatchedAlerts found;
  for (const auto& [name, owners] : services) {
    const auto named = keys_by_name_.find(std::string(name));
    if (named == keys_by_name_.end()) continue;
    for (const std::string& key : named->second) {
      if (found.size() == limit) return found;
      WatchedAlert& other = alerts_.at(key);
      if (!keys.contains(key) && other.record.state() == alerts::AlertState::kFiring &&
          owners.contains(other.route(*latest_config_).service))
        found.push_back(&other);
    }
  }
  return found;
}

bool AlertWatch::has_unrouted_alert() {
  if (config() == nullptr) return false;
  const auto is_unrouted = [&](WatchedAlert* alert) {
    return alert->route(*latest_config_).lacks_route();
  };
  return std::ranges::any_of(active_incidents(), [&](const Home& incident) {
    return !incident.is_service() && std::ranges::any_of(alerts_in(incident).shown, is_unrouted);
  });
}

const std::set<std::string>& AlertWatch::policies_in(const Home& home) {
  if (const auto known = policies_.find(home); known != policies_.end()) return known->second;
  std::set<std::string> all;
  for (WatchedAlert* alert : alerts_in(home).shown)
    all.merge(std::set(alert->route(*latest_config_).policies));
  return policies_[home] = std::move(all);
}

const std::set<std::string>& AlertWatch::owners_in(const Home& home, oncall::OnCallSetup& setup) {
  const std::uint64_t generation = derived<SettingsCopy>(context_).generation;
  if (std::exchange(owners_generation_, generation) != generation) owners_.clear();
  if (const auto known = owners_.find(home); known != owners_.end()) return known->second;
  std::set<std::string> all;
  for (WatchedAlert* alert : alerts_in(home).shown) {
    const std::set<std::string> owners = owners_of(alert->route(*latest_config_), setup);
    all.insert_range(owners.empty() ? std::set<std::string>{""} : owners);
  }
  return owners_[home] = std::move(all);
}

std::vector<std::string> AlertWatch::firing_for(const std::string& schedule) {
  if (config() == nullptr) return {};
  alerts::Moment now = moment();
  std::map<std::string, bool> known;  // By target.
  const auto pages_schedule = [&](const std::string& name) {
    const auto [found, added] = known.try_emplace(name);
    if (added) found->second = now.setup().has_step_for(name, schedule);
    return found->second;
  };
  std::vector<std::string> names;
  for (const Home& home : active_incidents()) {
    if (std::ranges::none_of(policies_in(home), pages_schedule)) continue;
    std::vector<WatchedAlert*> paging = alerts_in(home).shown;
    std::erase_if(paging, [&](WatchedAlert* alert) {
      return std::ranges::none_of(alert->route(*latest_config_).policies, pages_schedule);
    });
    if (paging.empty()) continue;
    const bool is_public = is_public_home(context_, home);
    for (WatchedAlert* alert : paging) {
      const alerts::Assessment assessment = alert->assess(now);
      if (assessment.attention == alerts::Attention::kNone) continue;
      names.push_back((is_public ? listed_name_of(*this, *alert) : kHiddenAlertName) + " (" +
                      std::string(name_of(assessment.attention)) + ')');
    }
  }
  return names;
}

bool AlertWatch::describe(FoundPage& found) {
  if (!found.page || !found.page->has_alerts || config() == nullptr) return true;
  const Page& page = *found.page;
  const alerts::Moment now = moment();
  WatchedAlerts ringing;
  WatchedAlerts silent;
  IncidentAlerts members = alerts_in(found.incident);
  for (WatchedAlert* alert : members.moved) {
    if (is_member_of(*alert, page.id) && keeps_sending(alert->assess(now), page.id))
      members.shown.push_back(alert);
  }
  for (WatchedAlert* alert : members.shown) {
    if (!is_member_of(*alert, page.id)) continue;
    const alerts::Assessment assessment = alert->assess(now);
    if (assessment.state != alerts::AlertState::kFiring) continue;
    (keeps_sending(assessment, page.id) ? ringing : silent).push_back(alert);
    found.began = std::min(found.began, alert->record.current().first_report());
    if (!alert->record.is_from_muster())
      found.reported =
          std::max({found.reported, alert->record.reported(), alert->record.pattern().arrived});
  }
  const bool is_needed = !ringing.empty();
  const std::vector<PagedAlert> unknown = unknown_alerts(context_, found.incident, page);
  if (!is_needed) ringing.swap(silent);
  if (!ringing.empty())
    put_into_words(*this, now.around().config.settings, ringing, silent, unknown.empty(), found);
  if (ringing.empty() && !found.incident.is_service())
    found.title = found.text.substr(0, found.text.find('\n'));
  found.alerts.insert(found.alerts.end(), unknown.begin(), unknown.end());
  // A page can arrive before its entry in the record, and after a window that holds it.
  const auto is_held = [&](const PagedAlert& alert) {
    const auto record = alerts::view_record(context_, alerts::record_key(alert.id));
    return record && record->details && page.alerts.count == page.alerts.first.size() &&
           now.around().maintenance.covering(
               record->details->window_labels(),
               latest_config_->renames.present_service(record->details->last_service), alert.id,
               std::max(now.around().now, page.start.at), page.ended_windows) != nullptr;
  };
  return is_needed || !members.is_complete || !std::ranges::all_of(unknown, is_held);
}

std::set<std::string> owners_of(const alerts::Routing& routing, oncall::OnCallSetup& setup) {
  oncall::Teams teams(setup);
  std::set<std::string> owners{teams.owner_of(oncall::kServiceKeys, routing.service)};
  for (const std::string& policy : routing.policies) {
    for (const std::string_view family : {oncall::kPolicyKeys, oncall::kScheduleKeys})
      owners.insert(teams.owner_of(family, policy));
  }
  owners.erase("");
  return owners;
}

bool is_stale_alert(const AssessedAlert& one) {
  const std::optional<alerts::Silence>& silence = one.assessment.silence;
  return silence && silence->reason == alerts::Silence::Reason::kStale;
}

std::string public_name_of(const WatchedAlert& alert) {
  return alert.record.is_hidden() ? kHiddenAlertName : alert.caption.name;
}

}  // namespace slack::paging
