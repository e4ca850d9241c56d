#include "simulation/incident/alert_checks.h"

#include <algorithm>
#include <cstdlib>
#include <stdexcept>

#include "crdt/base/parse_integer.h"
#include "crdt/repository/repository.h"
#include "simulation/core/node_clock.h"
#include "slack/domain/incident/model/history.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/seen_flags.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/alerts/show/timeline_writer.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/timeline_key.h"

namespace simulation {
namespace {

std::string text_between(const std::string& text, std::string_view before, char after) {
  const std::size_t found = text.find(before);
  if (found == std::string::npos) return {};
  const std::size_t start = found + before.size();
  return text.substr(start, text.find(after, start) - start);
}

// Returns the word of `text` that is a firing's name, or "".
std::string firing_name_in(const std::string& text) {
  const std::size_t at = text.find('@');
  if (at == std::string::npos) return {};
  const std::size_t start = text.rfind(' ', at) + 1;  // 0 if it is the first word.
  return text.substr(start, text.find(' ', at) - start);
}

// Whether the product has taken a repeat of an ended alert for a new firing.
bool is_resumed(const std::string& subject, const std::string& name) {
  const auto id = slack::alerts::FiringId::from_text(subject);
  const auto start = crdt::parse_integer<std::int64_t>(name.substr(name.find('@') + 1));
  return id && start && id->start != kRunBegins + std::chrono::seconds(*start);
}

// The workload puts the firing's name in the label "instance", and the group's in the title.
void read_alert_history(const slack::incident::History& history,
                        const slack::incident::SeenFlags& flags, AlertIncident& out) {
  using slack::incident::EventType;
  std::map<std::string, std::string> names;  // By the events' subject.
  std::vector<std::string> ended;
  for (const slack::incident::Activity& activity : history) {
    for (const slack::incident::Event& event : activity.events) {
      if (event.type == EventType::kRenamed && slack::incident::is_alert_source(activity.actor)) {
        out.group = text_between(event.after, "(", ')');
      } else if (event.type == EventType::kResolved) {
        const std::int64_t second = (activity.time - kRunBegins) / 1s;
        out.first_resolved = std::min(out.first_resolved.value_or(second), second);
        ++out.resolutions;
      } else if (event.type == EventType::kAlertFired) {
        const std::string name = event.after.substr(0, event.after.find('\n'));
        const std::string group = text_between(name, "(", ')');
        names[event.subject] = group.empty() ? firing_name_in(name) : group;
        if (group.empty() && is_resumed(event.subject, names[event.subject])) {
          out.resumed.insert(names[event.subject]);
          names[event.subject] += '+' + event.subject;
        }
        out.first_fired =
            std::min<std::int64_t>(out.first_fired, (activity.time - kRunBegins) / 1s);
        out.fired.insert(names[event.subject]);
        const auto flag = flags.find(event.subject);
        if (flag == flags.end() || !flag->second) out.unseen.insert(names[event.subject]);
      } else if (event.type == EventType::kAlertResolved) {
        ended.push_back(event.subject);
      }
    }
  }
  for (const std::string& subject : ended) out.ended.insert(names[subject]);
}

AlertIncident read_alert_incident(crdt::Repository& repository,
                                  const slack::incident::ChannelId& id,
                                  const crdt::Document& document) {
  const slack::incident::Incident incident = read_incident(document, id);
  AlertIncident out{.names = {}, .group = {}, .title = std::string(incident.title.value())};
  out.resolved = incident.resolved();
  out.severity = incident.severity.value();
  out.title_conflicts_with_alert = std::ranges::any_of(incident.title.rivals, [](const auto* leaf) {
    return slack::incident::is_alert_source(leaf->origin.author);
  });
  std::vector<slack::incident::ChannelId> parts = slack::incident::sources_of(document);
  parts.push_back(id);
  std::vector<crdt::Bytes> records;
  for (const slack::incident::ChannelId& part : parts) {
    out.names.insert(part.name());
    const auto read = repository.scan_records(slack::timeline_prefix(part.incident_key()),
                                              [&](crdt::BytesView, crdt::BytesView value) {
                                                records.emplace_back(value);
                                                return true;
                                              });
    if (!read) throw std::runtime_error(read.error().message);
  }
  read_alert_history(slack::incident::to_history(records),
                     slack::incident::read_seen_flags(document), out);
  const slack::incident::TaskList list = slack::incident::read_tasks(document);
  for (const slack::incident::Task& task : list.tasks) out.tasks.insert(task.markup());
  return out;
}

// Whether `later` has an alert that `earlier` did not show when it was resolved. After a second
// resolution, the flags no longer say what the first one saw.
bool follows_resolution(const AlertIncident& later, const AlertIncident& earlier) {
  if (!earlier.first_resolved) return false;
  return earlier.resolutions > 1 ||
         std::ranges::any_of(later.fired, [&](const std::string& firing) {
           return !earlier.fired.contains(firing) || earlier.unseen.contains(firing);
         });
}

bool is_same_episode(const AlertIncident& a, const AlertIncident& b, bool clocks_jump) {
  // A storm is over after the workload's limit of a minute. The rest allows for drifting clocks.
  constexpr std::int64_t kStormSeconds = 50;
  if (a.group != b.group) return false;
  if (a.group.empty() && (clocks_jump || std::abs(a.first_fired - b.first_fired) >= kStormSeconds))
    return false;
  if (!a.resolved && !b.resolved) return true;
  const bool overlap =
      std::ranges::any_of(a.fired, [&](const std::string& one) { return b.fired.contains(one); });
  return !a.group.empty() && overlap && !follows_resolution(a, b) && !follows_resolution(b, a);
}

std::optional<Failure> check_alert_timeline(const AlertIncident& incident, Coverage& coverage) {
  const std::string where = " in " + *incident.names.begin();
  if (incident.title_conflicts_with_alert) {
    return Failure{Check::kAlertKeepsEdits, "a conflict" + where};
  }
  for (const auto* entries : {&incident.fired, &incident.ended, &incident.tasks}) {
    if (incident.group.empty() && entries != &incident.tasks) continue;
    coverage.ran(Check::kAlertTakesEffectOnce, entries->size());
    const auto twice = std::ranges::adjacent_find(*entries);
    if (twice == entries->end()) continue;
    return Failure{Check::kAlertTakesEffectOnce, *twice + where};
  }
  return std::nullopt;
}

// Returns whether `incident` may have dropped out of the last `remembered` incidents of its group
// by the time a delivery at `at` reached every peer.
bool may_be_forgotten(const AlertIncident& incident, const std::vector<AlertIncident>& incidents,
                      Time at, std::size_t remembered) {
  constexpr Duration kReplicatedWithin = 1min;
  if (!incident.first_resolved) return false;
  const auto had_begun = [&](const std::string& firing) {
    const auto start = crdt::parse_integer<std::int64_t>(firing.substr(firing.find('@') + 1));
    return start <= (at + kReplicatedWithin) / 1s;
  };
  std::size_t openings = 0;  // Includes those of `incident`. A merged incident has several.
  for (const AlertIncident& other : incidents) {
    const bool older = other.first_resolved && other.first_resolved < incident.first_resolved;
    if (other.group != incident.group || older) continue;
    if (std::ranges::any_of(other.fired, had_begun)) openings += other.names.size();
  }
  return openings > remembered;
}

// Returns what is missing, or "".
std::string missing_of_delivery(const AlertStep& step, const std::vector<AlertIncident>& incidents,
                                std::size_t remembered, const std::set<std::string>& late,
                                Coverage& coverage) {
  const auto listed = [&](const std::string& name) {
    return std::ranges::any_of(incidents,
                               [&](const AlertIncident& one) { return one.fired.contains(name); });
  };
  for (const PlannedAlert& alert :
       parse_planned_alerts(step.text).value_or(std::vector<PlannedAlert>())) {
    const std::string name = firing_name(step.group, alert);
    if (!alert.end) coverage.ran(Check::kAcknowledgedAlertIsKept);
    if (!alert.end && !listed(name) && !listed(step.group)) return name;
    for (const AlertIncident& incident : incidents) {
      if (!alert.end || !incident.fired.contains(name)) continue;
      const bool missing = !incident.ended.contains(name);
      const bool follows_end = late.contains(name) && !incident.resumed.contains(name);
      const bool excused =
          missing && (follows_end || may_be_forgotten(incident, incidents, step.at, remembered));
      if (coverage.runs_unless(excused, Check::kAcknowledgedAlertIsKept) && missing) {
        return "the end of " + name + " in " + *incident.names.begin();
      }
    }
  }
  return {};
}

std::optional<Failure> check_acknowledged_step(const AcknowledgedAlertStep& done,
                                               const std::vector<AlertIncident>& incidents,
                                               std::size_t remembered,
                                               const std::set<std::string>& late,
                                               Coverage& coverage) {
  const AlertStep& step = done.step;
  if (step.action == AlertAction::kDeliver) {
    const std::string missing = missing_of_delivery(step, incidents, remembered, late, coverage);
    if (missing.empty()) return std::nullopt;
    return Failure{Check::kAcknowledgedAlertIsKept, missing + ": " + description_of(step)};
  }
  const auto kept = [&](const AlertIncident& incident) {
    if (!incident.names.contains(done.incident)) return false;
    if (step.action == AlertAction::kResolve) return incident.resolved;
    if (step.action == AlertAction::kRename) return !incident.title.starts_with("Alert");
    return incident.tasks.contains(step.text);
  };
  coverage.ran(Check::kAlertKeepsEdits);
  if (std::ranges::any_of(incidents, kept)) return std::nullopt;
  return Failure{Check::kAlertKeepsEdits, done.incident + ": " + description_of(step)};
}

// Returns the names of the firings and the summarized groups that a resolver may have seen.
std::set<std::string> names_shown(const std::vector<AlertIncident>& incidents,
                                  const std::vector<AlertResolution>& resolutions) {
  std::set<std::string> shown;
  for (const AlertResolution& resolution : resolutions) {
    for (const AlertIncident& incident : incidents) {
      if (!incident.resolved || !incident.names.contains(resolution.incident)) continue;
      const auto& names = resolution.shown ? *resolution.shown : incident.fired;
      shown.insert(names.begin(), names.end());
    }
  }
  return shown;
}

// Whether two results of firing_name() differ at most in their start.
bool is_same_alert(const std::string& name, const std::string& other) {
  return other.starts_with(name.substr(0, name.find('@') + 1));
}

// Whether a resolver saw the alert under an earlier start, and no peer has recorded that it ended.
bool was_shown_unended(const std::string& name, const std::set<std::string>& shown,
                       const std::vector<AlertIncident>& incidents) {
  return std::ranges::any_of(shown, [&](const std::string& other) {
    const auto has_ended = [&](const AlertIncident& one) { return one.ended.contains(other); };
    return is_same_alert(name, other) && std::ranges::none_of(incidents, has_ended);
  });
}

// Whether the resolver of `incident` saw the alert only under another start.
bool is_unseen_restart(const std::string& name, const AlertIncident& incident) {
  return incident.resolved && incident.unseen.contains(name) &&
         std::ranges::any_of(incident.fired, [&](const std::string& other) {
           return is_same_alert(name, other) && !incident.unseen.contains(other);
         });
}

// Counts a firing under any start that the product has given it.
std::ptrdiff_t times_listed(const std::string& name, const std::vector<AlertIncident>& incidents) {
  std::ptrdiff_t count = 0;
  for (const AlertIncident& incident : incidents) {
    count += std::ranges::count_if(
        incident.fired, [&](std::string_view one) { return one.substr(0, one.find('+')) == name; });
  }
  return count;
}

}  // namespace

int severity_of(const PlannedAlert& alert) {
  return alert.instance.ends_with('2') ? 1 : alert.instance.ends_with('1') ? 2 : 3;
}

std::string firing_name(const std::string& group, const PlannedAlert& alert) {
  return group + '/' + alert.instance + '@' + std::to_string(alert.start);
}

std::vector<AlertIncident> read_alert_incidents(node::Store& store) {
  std::vector<AlertIncident> incidents;
  crdt::Repository repository;
  repository.use(store.begin());
  for (const std::string& key :
       repository.document_keys(slack::documents::kIncident.key("default/"), {}, SIZE_MAX)) {
    const auto id = slack::incident::ChannelId::from_key(key).value();
    const crdt::Document document = repository.copy_of(key).value();
    if (read_incident(document, id).merged_into) continue;
    incidents.push_back(read_alert_incident(repository, id, document));
  }
  store.abort();
  return incidents;
}

std::optional<Failure> check_alert_incidents(const std::vector<AlertIncident>& incidents,
                                             const std::vector<AcknowledgedAlertStep>& acknowledged,
                                             Coverage& coverage, bool clocks_jump,
                                             const std::set<std::string>& late) {
  // A clock jump can make one newer incident appear older.
  const std::size_t remembered = slack::alerts::kEpisodesKept - (clocks_jump ? 1 : 0);
  for (auto one = incidents.begin(); one != incidents.end(); ++one) {
    if (auto failure = check_alert_timeline(*one, coverage)) return failure;
    coverage.ran(Check::kEpisodeHasOneIncident);
    for (auto other = incidents.begin(); other != one; ++other) {
      if (!is_same_episode(*one, *other, clocks_jump)) continue;
      return Failure{Check::kEpisodeHasOneIncident,
                     *one->names.begin() + " and " + *other->names.begin() + " of " + one->group};
    }
  }
  for (const AcknowledgedAlertStep& done : acknowledged) {
    if (auto failure = check_acknowledged_step(done, incidents, remembered, late, coverage))
      return failure;
  }
  return std::nullopt;
}

std::optional<Failure> check_resumed_alerts(const std::vector<AlertIncident>& incidents,
                                            const std::set<std::string>& late, Coverage& coverage) {
  for (const AlertIncident& incident : incidents) {
    for (const std::string& name : incident.resumed) {
      coverage.ran(Check::kAlertTakesEffectOnce);
      if (times_listed(name, incidents) == 1) continue;
      const auto hid_it = [&](const AlertIncident& other) {
        return is_unseen_restart(name, other);
      };
      if (!incident.fired.contains(name) && std::ranges::any_of(incidents, hid_it)) continue;
      if (!late.contains(name)) return Failure{Check::kAlertTakesEffectOnce, name + " fired again"};
    }
  }
  return std::nullopt;
}

std::optional<Failure> check_firing_alerts(const std::vector<AlertIncident>& incidents,
                                           const std::vector<AcknowledgedAlertStep>& acknowledged,
                                           const std::vector<AlertResolution>& resolutions,
                                           Coverage& coverage, bool clocks_jump) {
  constexpr Time kEndOfRun = 24h * 365;
  const std::size_t remembered = slack::alerts::kEpisodesKept - (clocks_jump ? 1 : 0);
  std::map<std::string, std::pair<std::string, int>> firing;  // The group and the severity.
  std::set<std::string> settled = names_shown(incidents, resolutions);
  const std::set<std::string> shown = settled;
  for (const AlertIncident& incident : incidents) {
    if (!incident.group.empty()) settled.insert(incident.ended.begin(), incident.ended.end());
  }
  for (const AcknowledgedAlertStep& done : acknowledged) {
    if (done.step.action != AlertAction::kDeliver) continue;
    for (const PlannedAlert& alert :
         parse_planned_alerts(done.step.text).value_or(std::vector<PlannedAlert>())) {
      const std::string name = firing_name(done.step.group, alert);
      if (alert.end) settled.insert(name);
      firing[name] = {done.step.group, severity_of(alert)};
    }
  }
  for (const auto& entry : firing) {
    const std::string& name = entry.first;
    const std::string& group = entry.second.first;
    if (settled.contains(name) || shown.contains(group)) continue;
    const auto accounts_for_it = [&](const AlertIncident& incident) {
      if (!incident.fired.contains(name) && !incident.fired.contains(group)) return false;
      if (incident.resolved) return may_be_forgotten(incident, incidents, kEndOfRun, remembered);
      return crdt::parse_integer<int>(incident.severity).value_or(9) <= entry.second.second;
    };
    const auto is_open_for_it = [&](const AlertIncident& one) {
      return !one.resolved && accounts_for_it(one);
    };
    const bool open = std::ranges::any_of(incidents, is_open_for_it);
    const bool excused = !open && (std::ranges::any_of(incidents, accounts_for_it) ||
                                   was_shown_unended(name, shown, incidents));
    if (!coverage.runs_unless(excused, Check::kFiringAlertHasOpenIncident) || open) continue;
    return Failure{Check::kFiringAlertHasOpenIncident, name};
  }
  return std::nullopt;
}

}  // namespace simulation
