#include "slack/features/alerts/show/timeline_writer.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/model/firing_alerts.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/alerts/show/demands.h"
#include "slack/features/alerts/show/episodes.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

// A group forgets its lowest-ranked episodes first. A new one must therefore outrank the others,
// even if this peer's clock is behind.
crdt::LwwTimestamp rank_of_new_episode(const crdt::Edit& edit) {
  crdt::LwwTimestamp timestamp = edit.time();
  for (const auto& [name, leaves] : edit.document().groups()) {
    if (!name.starts_with("e/")) continue;
    timestamp = std::max(timestamp, crdt::LwwTimestamp{leaves.front().timestamp.micros + 1});
  }
  return timestamp;
}

}  // namespace

TimelineWriter::TimelineWriter(Recording recording, Group group)
    : recording_(std::move(recording)),
      group_(std::move(group)),
      now_(std::chrono::floor<std::chrono::seconds>(recording_.context.slack_time())) {}

Episode& TimelineWriter::open(const Report& first, const std::string& title,
                              const std::vector<FiringId>& firings, const Inheritance& inherited) {
  const crdt::WallTime start = first.id.start;
  const auto suffices = [&](const Episode& episode) {
    return !episode.closed_at ||
           std::ranges::all_of(firings, [&](const FiringId& id) { return covers(episode, id); });
  };
  // A closed episode can have the same start without covering the alerts. Each retry skips a slot.
  for (std::size_t attempt = 0;; ++attempt) {
    const ChannelId id = ChannelId::placeholder(
        first.demand.rule.workspace,
        crdt::request_id_of({group_.key, FiringId{start}.text(), std::to_string(attempt)}));
    const auto known = std::ranges::find_if(
        group_.episodes, [&](const Episode& one) { return one.slots.contains(id.channel); });
    if (known != group_.episodes.end()) {
      if (suffices(*known)) return *known;
      continue;
    }
    const auto stored = load_episode(recording_.context, id);
    failed_ |= !stored;
    if (stored && *stored) {
      if (suffices(**stored)) return add_episode(**stored, id, start);
      continue;
    }
    const crdt::RequestId request = crdt::injected(crdt::Bug::kOpeningOverwritesEdits)
                                        ? recording_.context.unique_id()
                                        : crdt::request_id_of({"alert opening", id.name()});
    const Demand demand = feasible(first.demand);
    write(id, request, [&](Draft& draft) {
      incident::inherit(draft.edit(), inherited);
      write_opening(draft, title, demand);
      draft.edit().write(kGroupPath, group_.key);
    });
    if (!failed_) {
      opened_ = id;
      count("alert_incidents_opened");
    }
    return add_episode({id, {}}, id, start);
  }
}

Episode& TimelineWriter::add_episode(Episode episode, const ChannelId& slot, crdt::WallTime start) {
  episode.record = {slot.installation, recording_.actor, start, {}};
  episode.slots = {slot.channel};
  for (const Episode& other : group_.episodes) {
    for (const std::string& known : other.slots) episode.record.known += known;
  }
  entries_.emplace_back("e/" + slot.channel, pack(episode.record));
  adds_episode_ = true;
  return group_.episodes.emplace_back(std::move(episode));
}

Demand TimelineWriter::feasible(Demand demand) {
  if (!is_more_severe(recording_.settings, demand.severity, "")) demand.severity.clear();
  std::string& playbook = demand.rule.playbook;
  if (!playbook.empty() &&
      !std::ranges::contains(read_playbooks(recording_.context), playbook, &Playbook::name)) {
    recording_.context.warn("an alert rule names the playbook " + playbook +
                            ", which does not exist");
    playbook.clear();
  }
  return demand;
}

std::vector<FiringId> TimelineWriter::list(Episode& episode, const std::vector<Report>& reports,
                                           std::size_t listed_max) {
  std::vector<FiringId> listed;
  std::vector<FiringId> unlisted;
  std::string highest = highest_severity(recording_.settings, episode);
  const auto ended = static_cast<std::size_t>(std::ranges::count_if(
      episode.firings, [](const auto& firing) { return firing.second.end.has_value(); }));
  const std::size_t room = listed_max + std::min(ended, kEndedFiringsMax);
  for (const Report& report : reports) {
    if (episode.firings.contains(report.id)) continue;
    if (is_more_severe(recording_.settings, report.demand.severity, highest)) {
      highest = report.demand.severity;
    } else if (episode.firings.size() >= room) {
      unlisted.push_back(report.id);
      continue;
    }
    const std::string name = report.id.text();
    add_event(episode, name,
              {.type = EventType::kAlertFired, .subject = name, .after = report.text});
    remember('f', episode, name, report.demand.encode());
    episode.firings.emplace(report.id, Firing{now_, {}, report.demand});
    listed.push_back(report.id);
    count("alerts_fired");
  }
  add_seen_flags(episode, listed);
  return unlisted;
}

void TimelineWriter::add_seen_flags(Episode& episode, const std::vector<FiringId>& firings) {
  std::vector<std::string> added;
  for (const FiringId& id : firings) {
    if (episode.seen_flags.size() >= kSeenFlagsMax && !episode.firings.contains(id)) continue;
    if (episode.seen_flags.emplace(id.text(), false).second) added.push_back(id.text());
  }
  if (added.empty() || !episode.declared) return;
  update(episode.incident.incident_key(), [&](crdt::Edit& edit) {
    for (const std::string& name : added) add_seen_flag(edit, name);
  });
}

void TimelineWriter::inherit(const Episode& episode, const Inheritance& inherited) {
  if (episode.closed_at || !episode.declared || opened_ == episode.incident || failed_ ||
      recording_.dry_run || inherited == Inheritance()) {
    return;
  }
  const crdt::RequestId request = crdt::request_id_of(
      {"alert labels", episode.incident.name(), inherited.service, pack(inherited.labels)});
  failed_ = !commit_writes(recording_.context, situation_in(episode.incident),
                           {request, recording_.actor, now_},
                           [&](Draft& draft) { write_inheritance(draft, inherited); });
}

Situation TimelineWriter::situation_in(const ChannelId& id) const {
  Situation situation = situation_of(recording_.context, id, recording_.settings);
  situation.alerts_match = alerts_match;
  return situation;
}

void TimelineWriter::mark_as_summary(const Episode& episode) {
  if (episode.closed_at) return;
  update(episode.incident.incident_key(), [](crdt::Edit& edit) {
    if (edit.document().at(kSummaryPath).empty()) edit.write(kSummaryPath, "");
  });
}

void TimelineWriter::escalate(const Episode& episode, const Demand& demand) {
  const Settings& settings = recording_.settings;
  if (episode.closed_at || opened_ == episode.incident) return;
  if (!is_more_severe(settings, demand.severity, "")) return;
  const bool runs_rule =
      is_more_severe(settings, demand.severity, highest_severity(settings, episode));
  const Demand applied = runs_rule ? feasible(demand) : demand;
  write(episode.incident,
        crdt::request_id_of({"alert escalation", episode.incident.name(), demand.severity}),
        [&](Draft& draft) { write_escalation(draft, applied, runs_rule); });
  update(episode.incident.incident_key(),
         [&](crdt::Edit& edit) { settle_severity(edit, settings, demand.severity); });
}

void TimelineWriter::note_once(Episode& episode, const std::string& name, EventType type,
                               std::string text) {
  if (!episode.notes.insert(name).second) return;
  add_event(episode, name + episode.incident.name(), {.type = type, .after = std::move(text)});
  remember('n', episode, name);
}

void TimelineWriter::end(const Ending& ending) {
  for (Episode& episode : group_.episodes) {
    for (auto& [id, firing] : episode.firings) {
      if (firing.end || !ends_with_it(id, ending.id, ending.end)) continue;
      std::string name = ending.name.empty() ? text_of(episode, id) : ending.name;
      name.resize(std::min(name.find('\n'), name.size()));
      add_event(episode, id.text(),
                {.type = EventType::kAlertResolved, .subject = id.text(), .after = name});
      remember('r', episode, id.text(), pack(ending.end));
      firing.end = ending.end;
      count("alerts_resolved");
    }
  }
}

bool TimelineWriter::finish() {
  if (entries_.empty()) return !failed_;
  update(group_.key, [&](crdt::Edit& edit) {
    if (adds_episode_) keep_newest_episodes(edit, kEpisodesKept - 1);
    for (const auto& [path, value] : entries_) {
      if (path.starts_with("e/")) {
        edit.write_with_timestamp(path, value, rank_of_new_episode(edit), edit.origin());
      } else {
        edit.write(path, value);
      }
    }
  });
  return !failed_;
}

void TimelineWriter::write(const ChannelId& id, const crdt::RequestId& request,
                           const std::function<void(Draft&)>& change) {
  if (failed_) return;
  const auto attempt = [&](Draft& draft) {
    change(draft);
    if (draft.changed()) changed_ = id;
    if (recording_.dry_run) draft.refuse({});
  };
  const auto refusal = commit_draft(recording_.context, situation_in(id),
                                    {request, recording_.actor, now_}, attempt);
  failed_ = refusal && !recording_.dry_run;
}

void TimelineWriter::update(const std::string& key,
                            const std::function<void(crdt::Edit&)>& change) {
  if (!failed_ && !recording_.dry_run) failed_ = !recording_.context.update(key, now_, change);
}

void TimelineWriter::count(std::string_view counter) {
  if (!recording_.dry_run) recording_.context.count(counter);
}

// An incident that was forgotten must not get alert text again.
void TimelineWriter::add_event(const Episode& episode, const std::string& flag, Event event) {
  if (!episode.declared) return;
  write(episode.incident, crdt::request_id_of({group_.key, name_of(event.type), flag}),
        [&](Draft& draft) { draft.record(std::move(event)); });
}

void TimelineWriter::remember(char kind, const Episode& episode, const std::string& name,
                              std::string value) {
  entries_.emplace_back(std::string{kind, '/'} + *episode.slots.begin() + '/' + name,
                        std::move(value));
}

std::string TimelineWriter::text_of(const Episode& episode, const FiringId& id) {
  const auto [history, is_new] = histories_.try_emplace(episode.incident);
  if (is_new) {
    const auto document = recording_.context.copy_of(episode.incident.incident_key());
    auto read =
        document ? load_history(recording_.context, episode.incident, *document) : document.error();
    if (read) history->second = *std::move(read);
  }
  for (const Activity& activity : history->second) {
    if (!is_alert_source(activity.actor)) continue;
    for (const Event& event : activity.events) {
      if (event.type == EventType::kAlertFired && event.subject == id.text()) return event.after;
    }
  }
  return {};
}

}  // namespace slack::alerts
