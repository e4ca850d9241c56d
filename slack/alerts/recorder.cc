#include "slack/alerts/recorder.h"

#include <algorithm>

#include "crdt/base/planted.h"
#include "slack/alerts/episodes.h"
#include "slack/feature/packed.h"
#include "slack/incident/change/apply.h"
#include "slack/incident/change/channel_request.h"
#include "slack/incident/change/lifecycle.h"
#include "slack/incident/settings/store.h"

namespace slack::alerts {
namespace {

// Another peer may repeat the opening at any later time. With the lowest rank, its values neither
// replace nor conflict with what people have set. The declaration keeps its rank, which is the
// incident's start; read_field() makes it yield.
void lower_initial_ranks(Draft& draft) {
  for (const Event& event : draft.activity().events) {
    const auto field = event.field();
    if (!field || field->kind <= FieldKind::kDeclared) continue;
    draft.edit().write_ranked(field->path(), event.after, crdt::kLowestRank, draft.edit().stamp());
  }
}

void write_opening(Draft& draft, const Opening& opening, bool has_playbook) {
  const Rule& rule = opening.rule;
  SetIncident change{.title = opening.title};
  if (opening.severity != nullptr) change.severity = opening.severity->name;
  if (!rule.lead.empty()) change.lead = rule.lead;
  set_incident(draft, change);
  for (const auto& [role, user] : rule.roles) set_role(draft, {role, user});
  if (has_playbook) run_playbook(draft, {rule.playbook});
  request_channel(draft, rule.is_private,
                  {rule.workspace == kDefaultWorkspace ? "" : rule.workspace});
  if (!crdt::planted(crdt::Bug::kOpeningOverwritesEdits)) lower_initial_ranks(draft);
}

// A group forgets its lowest-ranked episodes first. A new one must therefore outrank the others,
// even if this peer's clock is behind.
crdt::Rank rank_of_new_episode(const crdt::Edit& edit) {
  crdt::Rank rank = edit.time();
  for (const auto& [name, leaves] : edit.document().groups()) {
    if (!name.starts_with("e/")) continue;
    rank = std::max(rank, crdt::Rank{leaves.front().rank.micros + 1});
  }
  return rank;
}

}  // namespace

Recorder::Recorder(FeatureContext& context, const Settings& settings, std::string actor,
                   Group group)
    : context_(context),
      settings_(settings),
      actor_(std::move(actor)),
      group_(std::move(group)),
      now_(std::chrono::floor<std::chrono::seconds>(context.slack_time())) {}

Episode& Recorder::open(crdt::WallTime start, const Opening& opening) {
  ChannelId id;
  // A merge can have closed the episode of this start without covering it. Each retry skips a slot.
  for (std::size_t attempt = 0;; ++attempt) {
    id = ChannelId::placeholder(
        opening.rule.workspace,
        crdt::request_id_of({group_.key, FiringId{start}.text(), std::to_string(attempt)}));
    const auto known = std::ranges::find_if(
        group_.episodes, [&](const Episode& one) { return one.slots.contains(id.channel); });
    if (known == group_.episodes.end()) break;
    if (!known->closed_at || start < *known->closed_at) return *known;
  }
  const auto stored = load_episode(context_, id);
  failed_ |= !stored;
  if (stored && !*stored) declare(id, opening);
  Episode episode = stored && *stored ? **stored : Episode{id, {}};
  episode.record = {id.installation, actor_, start, {}};
  episode.slots = {id.channel};
  for (const Episode& other : group_.episodes) {
    for (const std::string& slot : other.slots) episode.record.known += slot;
  }
  marks_.emplace_back("e/" + id.channel, pack(episode.record));
  adds_episode_ = true;
  return group_.episodes.emplace_back(std::move(episode));
}

void Recorder::declare(const ChannelId& id, const Opening& opening) {
  const std::string& playbook = opening.rule.playbook;
  const bool has_playbook = !playbook.empty() && std::ranges::count(read_playbooks(context_),
                                                                    playbook, &Playbook::name) > 0;
  if (!playbook.empty() && !has_playbook) {
    context_.warn("an alert rule names the playbook " + playbook + ", which does not exist");
  }
  const crdt::RequestId request = crdt::planted(crdt::Bug::kOpeningOverwritesEdits)
                                      ? context_.unique_id()
                                      : crdt::request_id_of({"alert opening", id.name()});
  write(id, request, [&](Draft& draft) {
    write_opening(draft, opening, has_playbook);
    draft.edit().write(kGroupPath, group_.key);
  });
  if (failed_) return;
  opened_ = id;
  context_.count("alert_incidents_opened");
}

std::size_t Recorder::list(Episode& episode, const std::vector<Report>& reports,
                           std::size_t listed_max) {
  std::size_t unlisted = 0;
  for (const Report& report : reports) {
    if (episode.firings.contains(report.id)) continue;
    if (episode.firings.size() >= listed_max) {
      ++unlisted;
      continue;
    }
    const std::string name = report.id.text();
    add_event(episode, name,
              {.type = EventType::kAlertFired, .subject = name, .after = report.text});
    remember('f', episode, name);
    episode.firings.emplace(report.id, Firing{now_});
    context_.count("alerts_fired");
  }
  return unlisted;
}

void Recorder::note_once(Episode& episode, const std::string& name, EventType type,
                         std::string text) {
  if (!episode.notes.insert(name).second) return;
  add_event(episode, name + episode.incident.name(), {.type = type, .after = std::move(text)});
  remember('n', episode, name);
}

bool Recorder::end(const Ending& ending) {
  bool listed = false;
  for (Episode& episode : group_.episodes) {
    listed |= episode.firings.contains(ending.id);
    for (auto& [id, firing] : episode.firings) {
      if (firing.end || !ends_with_it(id, ending.id, ending.end)) continue;
      const std::string name = ending.name.empty() ? name_on_timeline(episode, id) : ending.name;
      add_event(episode, id.text(),
                {.type = EventType::kAlertResolved, .subject = id.text(), .after = name});
      remember('r', episode, id.text(), pack(ending.end));
      firing.end = ending.end;
      context_.count("alerts_resolved");
    }
  }
  return listed;
}

bool Recorder::finish() {
  if (failed_ || marks_.empty()) return !failed_;
  return context_.update(group_.key, now_, [&](crdt::Edit& edit) {
    if (adds_episode_) keep_newest_episodes(edit, kEpisodesKept - 1);
    for (const auto& [path, value] : marks_) {
      if (path.starts_with("e/")) {
        edit.write_ranked(path, value, rank_of_new_episode(edit), edit.stamp());
      } else {
        edit.write(path, value);
      }
    }
  });
}

void Recorder::write(const ChannelId& id, const crdt::RequestId& request,
                     const std::function<void(Draft&)>& change) {
  if (failed_) return;
  const ClusterView cluster = context_.cluster();
  const Situation situation{.id = id,
                            .now = context_.now().wall,
                            .letter = cluster.letter,
                            .split = cluster.partitioned(),
                            .settings = settings_,
                            .playbooks = [this] { return read_playbooks(context_); }};
  failed_ = commit_draft(context_, situation, {request, actor_, now_}, change).has_value();
  changed_ = id;
}

// An incident that was forgotten must not get alert text again.
void Recorder::add_event(const Episode& episode, const std::string& mark, Event event) {
  if (!episode.declared) return;
  write(episode.incident, crdt::request_id_of({group_.key, name_of(event.type), mark}),
        [&](Draft& draft) { draft.record(std::move(event)); });
}

void Recorder::remember(char kind, const Episode& episode, const std::string& name,
                        std::string value) {
  marks_.emplace_back(std::string{kind, '/'} + *episode.slots.begin() + '/' + name,
                      std::move(value));
}

std::string Recorder::name_on_timeline(const Episode& episode, const FiringId& id) {
  const auto [history, is_new] = histories_.try_emplace(episode.incident);
  if (is_new) {
    const auto document = context_.copy_of(episode.incident.incident_key());
    auto read = document ? load_history(context_, episode.incident, *document) : document.error();
    if (read) history->second = *std::move(read);
  }
  const std::string subject = id.text();
  for (const Activity& activity : history->second) {
    for (const Event& event : activity.events) {
      if (event.type != EventType::kAlertFired || event.subject != subject) continue;
      return event.after.substr(0, event.after.find('\n'));
    }
  }
  return {};
}

}  // namespace slack::alerts
