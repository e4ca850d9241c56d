#include "simulation/incident/reference_facts.h"

#include <algorithm>
#include <limits>
#include <set>
#include <utility>

#include "crdt/repository/repository.h"
#include "node/state/records.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/fold/definition.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/legacy.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/timeline_key.h"

namespace simulation {
namespace {

using slack::incident::Activity;
using slack::incident::ChannelId;
using slack::incident::unix_seconds;

// What is stored under one incident's name. Either part can arrive first.
struct StoredChannel {
  crdt::Document document;
  std::vector<crdt::Bytes> records;
};
using StoredChannels = std::map<ChannelId, StoredChannel>;

// Returns the incident that took `id` over, or `id` if the merge is incomplete or circular.
ChannelId final_incident(const StoredChannels& channels, const ChannelId& id) {
  std::set<ChannelId> seen;
  for (auto at = channels.find(id); at != channels.end() && seen.insert(at->first).second;) {
    const crdt::Document& document = at->second.document;
    const auto next = slack::incident::read_incident(document, at->first).merged_into;
    if (!next)
      return std::ranges::count(slack::incident::sources_of(document), id) ? at->first : id;
    at = channels.find(*next);
  }
  return id;
}

// Returns the first activity of each request, in causal order.
std::vector<Activity> first_activities(const std::vector<crdt::Bytes>& records) {
  std::vector<Activity> all;
  std::set<std::pair<crdt::RequestId, std::int64_t>> typed;
  for (const crdt::Bytes& record : records) {
    auto activity = slack::incident::decode_activity(record);
    if (!activity) continue;
    typed.emplace(activity->request, unix_seconds(activity->time));
    all.push_back(*std::move(activity));
  }
  for (const crdt::Bytes& record : records) {
    if (slack::incident::is_activity(record)) continue;
    const auto entry = slack::incident::decode_entry(record);
    if (!entry) continue;
    // An Entry stands for its request unless an activity of that request is at least as old.
    const auto oldest = typed.lower_bound({entry->request, 0});
    if (oldest == typed.upper_bound({entry->request, unix_seconds(entry->asked_at)})) {
      all.push_back(slack::incident::derive_activity(*entry));
    }
  }
  std::ranges::stable_sort(all, {},
                           [](const auto& one) { return std::pair(one.order, one.request); });
  std::vector<Activity> first;
  std::set<crdt::RequestId> seen;
  for (Activity& activity : all) {
    if (seen.insert(activity.request).second) first.push_back(std::move(activity));
  }
  return first;
}

bool is_among(std::string_view type, std::initializer_list<std::string_view> types) {
  return std::ranges::contains(types, type);
}

bool sets_phase(std::string_view type) {
  return is_among(type, {"incident.phase_changed", "incident.resolved", "incident.reopened"});
}

bool names_holder(std::string_view type) {
  return is_among(type, {"incident.lead_changed", "incident.role_changed"});
}

class ReferenceFold {
 public:
  ReferenceFold(const ChannelId& id, const crdt::Document& document, ReferenceFacts& facts)
      : id_(id),
        incident_(slack::incident::read_incident(document, id)),
        tasks_(slack::incident::read_tasks(document).tasks),
        facts_(facts),
        declared_(unix_seconds(incident_.declared_at)),
        started_(unix_seconds(incident_.started_at)),
        phase_began_(started_) {
    if (incident_.resolved()) resolved_ = std::max(started_, unix_seconds(incident_.resolved_at));
  }

  void run(const std::vector<Activity>& history, const slack::incident::Settings& settings) {
    const slack::incident::StatusSet& statuses = settings.statuses;
    if (!incident_.mark.kind.empty()) return;
    for (const Activity& activity : history) {
      for (const slack::incident::Event& event : activity.events) visit(activity, event);
    }
    if (!incident_.declared) return;
    ReferenceIncident summary{highest_severity(history, settings), acknowledged_after_};
    if (resolved_) {
      enter_phase("resolved", *resolved_);
      summary.resolved_after = *resolved_ - started_;
      summary.open_follow_ups = std::ranges::count_if(
          tasks_, [&](const auto& task) { return !task.removed && task.open(statuses); });
    }
    facts_.incidents.push_back(std::move(summary));
  }

 private:
  // Neither a change that was undone counts, nor one to an incident that was withdrawn.
  [[nodiscard]] std::string highest_severity(const std::vector<Activity>& history,
                                             const slack::incident::Settings& settings) const {
    std::set<std::string> reached{std::string(incident_.severity.value())};
    std::set<crdt::RequestId> undone;
    bool is_withdrawn = false;
    for (auto one = history.rbegin(); one != history.rend(); ++one) {
      for (auto event = one->events.rbegin(); event != one->events.rend(); ++event) {
        is_withdrawn |= name_of(event->type) == "incident.withdrawn";
        if (name_of(event->type) == "incident.severity_changed" && !is_withdrawn &&
            !undone.contains(one->request)) {
          reached.insert(event->after);
        }
      }
      undone.insert(one->undoes);
    }
    for (const auto& severity : settings.severities) {
      if (reached.contains(severity.name)) return severity.name;
    }
    return std::string(incident_.severity.value());
  }

  [[nodiscard]] ReferenceEvent event_at(std::string_view type, std::int64_t time) const {
    ReferenceEvent out{time,
                       {{"type", std::string(type)},
                        {"workspace", id_.installation},
                        {"incident", id_.name()},
                        {"severity", std::string(incident_.severity.value())}}};
    if (incident_.declared && time >= declared_) {
      out.fields["phase"] = phase_;
      out.measures["since_declared"] = time - declared_;
    }
    if (incident_.declared && time >= started_) out.measures["since_started"] = time - started_;
    return out;
  }

  // An event that was derived from an Entry names its task only by the label.
  [[nodiscard]] const slack::incident::Task* task_of(const slack::incident::Event& event) const {
    const auto ref = event.task.empty() ? slack::incident::parse_ref(event.label) : std::nullopt;
    const auto found = std::ranges::find_if(tasks_, [&](const auto& task) {
      if (!ref) return task.id == event.task;
      return task.header.number == ref->number && task.id.starts_with(ref->id) &&
             (ref->suffix == 0 || ref->suffix == task.header.suffix);
    });
    return found == tasks_.end() ? nullptr : &*found;
  }

  [[nodiscard]] ReferenceEvent describe(const Activity& activity,
                                        const slack::incident::Event& event) const {
    const std::string_view type = name_of(event.type);
    crdt::WallTime time = activity.time;
    if (type == "note.added" && !event.at.empty()) time = slack::parse_rfc3339(event.at).value();
    if (type == "incident.resolved" && resolved_ && activity.request == incident_.resolved_in)
      time = incident_.resolved_at;
    ReferenceEvent out = event_at(type, unix_seconds(time));
    out.fields["actor"] = out.fields["person"] = activity.actor;
    if (names_holder(type)) out.fields["person"] = event.after;
    if (type.ends_with("assigned") && !event.subject.empty()) out.fields["person"] = event.subject;
    if (sets_phase(type) || is_among(type, {"task.status_changed", "task.finished", "task.reopened",
                                            "incident.severity_changed"})) {
      out.fields["value"] = event.after;
    }
    if (type.starts_with("playbook.") || is_among(type, {"task.added", "incident.role_changed"})) {
      out.fields["value"] = event.subject;
    }
    if (const slack::incident::Task* task = task_of(event)) {
      out.fields["task"] = id_.name() + '#' + task->label();
      out.measures["task_age"] = std::max<std::int64_t>(0, out.time - task->header.created.count());
    }
    return out;
  }

  void visit(const Activity& activity, const slack::incident::Event& event) {
    const std::string_view type = name_of(event.type);
    ReferenceEvent out = describe(activity, event);
    facts_.events.push_back(out);
    if (type == "incident.declared" && incident_.declared) derives_ = true;
    const bool runs_playbook = std::ranges::any_of(
        activity.events, [](const auto& one) { return name_of(one.type) == "playbook.applied"; });
    const bool acknowledges = (names_holder(type) && !event.after.empty()) ||
                              (type == "task.assigned" && !runs_playbook) ||
                              is_among(type, {"update.posted", "incident.phase_changed"});
    const bool by_alert = is_among(activity.actor, {"@alertmanager", "@grafana"});
    if (acknowledges && !by_alert && derives_ && !acknowledged_after_ && out.time >= declared_) {
      acknowledged_after_ = out.time - declared_;
      out.fields["type"] = "incident.acknowledged";
      out.derived = true;
      facts_.events.push_back(out);
    }
    if (sets_phase(type)) enter_phase(event.after, out.time);
  }

  // A phase ends no earlier than it began, and no later than the incident's resolution.
  void enter_phase(const std::string& phase, std::int64_t time) {
    if (phase == phase_) return;
    time = std::clamp(time, phase_began_,
                      resolved_.value_or(std::numeric_limits<std::int64_t>::max()));
    if (derives_ && phase_ != "resolved") {
      ReferenceEvent ended = event_at("phase.ended", time);
      ended.fields["phase"] = phase_;  // Also if a correction puts it before the declaration.
      ended.measures["duration"] = time - phase_began_;
      ended.derived = true;
      facts_.events.push_back(std::move(ended));
    }
    phase_ = phase;
    phase_began_ = time;
  }

  ChannelId id_;
  slack::incident::Incident incident_;
  std::vector<slack::incident::Task> tasks_;
  ReferenceFacts& facts_;
  std::int64_t declared_;
  std::int64_t started_;
  std::optional<std::int64_t> resolved_;
  std::string phase_ = "investigating";
  std::int64_t phase_began_;
  bool derives_ = false;  // The history has reached the declaration.
  std::optional<std::int64_t> acknowledged_after_;
};

void fold_incidents(const StoredChannels& channels, const slack::incident::Settings& settings,
                    ReferenceFacts& facts) {
  std::map<ChannelId, std::vector<crdt::Bytes>> histories;
  for (const auto& [id, channel] : channels) {
    const ChannelId target = final_incident(channels, id);
    // Among equal activities, the incident's own comes first.
    std::vector<crdt::Bytes>& records = histories[target];
    records.insert(target == id ? records.begin() : records.end(), channel.records.begin(),
                   channel.records.end());
  }
  for (const auto& [id, records] : histories) {
    ReferenceFold(id, channels.at(id).document, facts).run(first_activities(records), settings);
  }
}

}  // namespace

std::optional<ReferenceFacts> read_reference_facts(node::Store& store) {
  const std::string models = slack::documents::kShared.key(slack::incident::kModelKeyPrefix);
  ReferenceFacts facts;
  StoredChannels channels;
  slack::incident::Settings settings = slack::incident::Settings::standard();
  const auto on_document = [&](const std::string& key, const crdt::Document& document) {
    const std::string value = slack::config_value(document);
    if (slack::documents::kIncident.has(key)) {
      channels[ChannelId::from_key(key).value()].document = document;
    } else if (key == slack::incident::kSettingsDocument) {
      if (auto parsed = slack::parse_stored(value, slack::incident::read_settings))
        settings = *std::move(parsed);
    } else if (key.starts_with(models) && value != "null") {
      facts.definitions[key.substr(models.size())] = value;
      facts.definitions_conflict |= document.at("value").size() > 1;
    }
  };
  const auto on_record = [&](crdt::BytesView key, crdt::BytesView value) {
    channels[ChannelId::from_key(slack::timeline_document(key)).value()].records.emplace_back(
        value);
    return true;
  };
  crdt::Repository repository({}, node::origin_of);
  repository.use(store.begin());
  const bool sound = repository.open() && repository.scan_documents(on_document) &&
                     repository.scan_records(slack::documents::kActivityRecords, on_record);
  store.abort();
  if (!sound) return std::nullopt;
  for (const auto& severity : settings.severities) {
    facts.severity_labels[severity.name] = severity.label;
  }
  fold_incidents(channels, settings, facts);
  return facts;
}

}  // namespace simulation
