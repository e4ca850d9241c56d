#include "slack/features/alerts/show/placement.h"

#include <algorithm>
#include <bit>

#include "crdt/base/parse_integer.h"
#include "slack/domain/alert/model/wording.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features/alerts/show/auto_resolve.h"
#include "slack/features/alerts/show/demands.h"
#include "slack/features/alerts/show/episodes.h"
#include "slack/features/alerts/show/storm.h"

namespace slack::alerts {
namespace {

using Alerts = std::vector<const Alert*>;

// The alerts of a delivery that the rules send to one workspace with one visibility.
struct Batch {
  std::string workspace;
  bool is_private = false;
  std::optional<ServiceGroup> group{};  // It replaces the group of the sender.
  Alerts firing{};
  Alerts resolved{};
};

std::vector<Batch> split_by_destination(const Intake& intake, const Payload& payload) {
  std::vector<Batch> batches;
  for (const Alert& alert : payload.alerts) {
    const Rule& rule = intake.rule_for(alert.labels);
    if (rule.ignore) continue;
    const auto group = service_group_of(intake.config, intake.route(alert.labels), alert.labels);
    auto batch = std::ranges::find_if(batches, [&](const Batch& one) {
      return one.workspace == rule.workspace && one.is_private == rule.is_private &&
             one.group == group;
    });
    if (batch == batches.end())
      batch = batches.insert(batch, {rule.workspace, rule.is_private, group});
    (alert.end ? batch->resolved : batch->firing).push_back(&alert);
  }
  return batches;
}

std::vector<FiringId> ids_of(const Alerts& alerts) {
  std::vector<FiringId> ids;
  ids.reserve(alerts.size());
  for (const Alert* alert : alerts) ids.push_back(alert->id);
  return ids;
}

// Release 0.2.0 has stored one group for all tokens. It is read for as long as its alerts are
// delivered.
crdt::Result<Group> find_group(const Intake& intake, const Payload& payload, const Batch& batch) {
  FeatureContext& context = intake.recording.context;
  const std::string& actor = intake.recording.actor;
  const std::string_view visibility = batch.is_private ? "private" : "";
  if (batch.group)
    return load_group(context, group_key({batch.group->key, batch.workspace, visibility}));
  const auto knows_any = [&](const Group& group) {
    return std::ranges::any_of(payload.alerts,
                               [&](const Alert& one) { return group.knows(one.id); });
  };
  auto own = load_group(context, group_key({actor, payload.group_key, batch.workspace, visibility,
                                            sender_of(intake.token)}));
  if (!own || !payload.repeats || knows_any(*own) || own->open_episode() != nullptr) return own;
  auto shared =
      load_group(context, group_key({actor, payload.group_key, batch.workspace, visibility}));
  if (!shared || knows_any(*shared)) return shared;
  return own;
}

Demand demand_of(const Intake& intake, const Alert& alert) {
  const Rule& rule = intake.rule_for(alert.labels);
  Routing routing = intake.route(alert.labels);
  return {std::move(routing.severity),
          {.playbook = rule.playbook,
           .lead = lead_of(intake, rule),
           .roles = rule.roles,
           .workspace = rule.workspace,
           .is_private = rule.is_private},
          !routing.service.empty()};
}

class BatchIntake {
 public:
  BatchIntake(const Intake& intake, const Payload& payload, const Batch& batch, Group group)
      : intake_(intake),
        payload_(payload),
        batch_(batch),
        writer_(intake.recording, std::move(group)) {
    writer_.alerts_match = [&intake, &batch](const Playbook& playbook) {
      return std::ranges::any_of(batch.firing, [&](const Alert* alert) {
        return playbook.selects(intake.config.traits_of(alert->labels, intake.route(alert->labels)),
                                intake.config.settings);
      });
    };
  }

  [[nodiscard]] const std::map<const Alert*, Placement>& placements() const { return placements_; }

  // Returns nothing if the store failed.
  std::optional<Receipt> run() {
    const Alerts fresh = list_covered_alerts();
    if (!fresh.empty()) reopen_after_recovery(writer_);
    if (Episode* open = fresh.empty() ? nullptr : writer_.group().open_episode()) {
      list(*open, fresh);
    } else if (!fresh.empty()) {
      open_or_cap(fresh);
    }
    note_resolutions();
    if (!writer_.finish() || failed_) return std::nullopt;
    if (writer_.opened()) return Receipt{IntakeAction::kOpened, writer_.opened()};
    if (summary_) return summary_;
    if (writer_.changed()) return Receipt{IntakeAction::kUpdated, writer_.changed()};
    return Receipt{known_in_ ? IntakeAction::kRepeated : IntakeAction::kUnmatched, known_in_};
  }

 private:
  // Prefers an episode that lists the firing, and among those the newest.
  Episode* episode_covering(const FiringId& id) {
    Episode* found = nullptr;
    for (Episode& episode : writer_.group().episodes) {
      if (!covers(episode, id)) continue;
      if (found == nullptr || episode.firings.contains(id)) found = &episode;
    }
    return found;
  }

  // Returns the firing alerts that no episode covers.
  Alerts list_covered_alerts() {
    Alerts fresh;
    std::map<std::size_t, Alerts> covered;  // By the episode's position.
    std::vector<Episode>& episodes = writer_.group().episodes;
    for (const Alert* alert : batch_.firing) {
      const Episode* episode = episode_covering(alert->id);
      if (episode == nullptr) {
        fresh.push_back(alert);
      } else {
        covered[static_cast<std::size_t>(episode - episodes.data())].push_back(alert);
      }
    }
    for (const auto& [position, alerts] : covered) list(episodes[position], alerts);
    return fresh;
  }

  // The most severe come first. An alert that people have closed no longer demands a severity.
  std::vector<std::pair<const Alert*, Demand>> rank(const Alerts& alerts) {
    std::vector<std::pair<const Alert*, Demand>> ranked;
    ranked.reserve(alerts.size());
    for (const Alert* alert : alerts) {
      Demand& demand = ranked.emplace_back(alert, demand_of(intake_, *alert)).second;
      for (const Episode& episode : writer_.group().episodes) {
        if (episode.closed_at && was_seen(episode, alert->id)) demand.severity.clear();
      }
    }
    std::ranges::stable_sort(ranked, {}, [&](const auto& one) {
      return intake_.recording.settings.severity_position(one.second.severity);
    });
    return ranked;
  }

  [[nodiscard]] std::string title_of(const Alerts& alerts) const {
    return group_title(batch_.group ? batch_.group->labels : payload_.group_labels, alerts);
  }

  // The service is that of the most severe. Leaves out the alerts that `listed_in` lists.
  Inheritance inheritance_of(Alerts alerts, const Episode* listed_in = nullptr) {
    std::erase_if(alerts, [&](const Alert* alert) {
      return listed_in != nullptr && listed_in->firings.contains(alert->id);
    });
    Inheritance inherited;
    for (const auto& [alert, demand] : rank(alerts))
      inherited.add_alert(inherited.service.empty() ? intake_.route(alert->labels).service : "",
                          alert->labels);
    return inherited;
  }

  Demand highest_demand(const Alerts& alerts) { return rank(alerts).front().second; }

  // Only those that can fit on the timeline get a text.
  std::vector<Report> reports_of(const Alerts& alerts, const Episode& episode) {
    std::vector<Report> reports;
    std::size_t texts = 0;
    for (auto& [alert, demand] : rank(alerts)) {
      const bool shown = !episode.firings.contains(alert->id) && texts++ < kListedAlertsMax;
      std::string text = shown ? alert_text(*alert, intake_.token) : "";
      reports.push_back({alert->id, std::move(text), std::move(demand)});
    }
    return reports;
  }

  // The count of unlisted alerts is noted again each time it doubles. Only those that a note
  // counts can be seen, and get a flag.
  void list(Episode& episode, const Alerts& alerts) {
    const std::vector<Report> reports = reports_of(alerts, episode);
    known_in_ = episode.incident;
    writer_.inherit(episode, inheritance_of(alerts, &episode));
    writer_.escalate(episode, reports.front().demand);
    const std::vector<FiringId> left_out = writer_.list(episode, reports, kListedAlertsMax);
    const std::size_t unlisted = left_out.size() + payload_.truncated;
    const auto level = static_cast<int>(std::bit_width(unlisted));
    const bool noted = std::ranges::any_of(episode.notes, [&](const std::string& note) {
      return crdt::parse_integer<int>(note).value_or(0) >= level;
    });
    if (unlisted > 0 && !noted) {
      writer_.note_once(episode, std::to_string(level), EventType::kAlertsCapped,
                        count_of(unlisted, "more firing alert") + ", too many to list here");
      writer_.add_seen_flags(episode, left_out);
    }
    for (const Alert* alert : alerts) place(*alert, episode, alert->id);
  }

  Placement& place(const Alert& alert, const Episode& episode, const FiringId& shown_as) {
    return placements_[&alert] = {episode.incident, alert.id, shown_as,
                                  episode.closed_at.has_value(),
                                  episode.seen_flags.contains(shown_as.text())};
  }

  void place_in_summary(const Alert& alert, const Episode& episode, const FiringId& entry,
                        const Group& summary) {
    Placement& placement = place(alert, episode, entry);
    placement.summary = summary.key;
    if (std::string flag = id_in_summary(entry, alert.id).text(); episode.seen_flags.contains(flag))
      placement.summary_flag = std::move(flag);
    placement.is_hidden = batch_.is_private && !has_private_summary();
  }

  // A private alert that is never repeated would lose its text in the public summary. Its rule's
  // people get a private one.
  [[nodiscard]] bool has_private_summary() const { return batch_.is_private && !payload_.repeats; }

  std::optional<TimelineWriter> load_summary() {
    std::string key = summary_key(batch_.workspace);
    if (has_private_summary()) {
      key = group_key({key, Demand{{}, highest_demand(batch_.firing).rule}.encode()});
    }
    auto summary = load_group(intake_.recording.context, key);
    failed_ |= !summary;
    if (!summary) return std::nullopt;
    return TimelineWriter(intake_.recording, *std::move(summary));
  }

  void open_or_cap(const Alerts& fresh) {
    auto summary = load_summary();
    if (!summary) return;
    std::optional<ChannelId> closed_summary;
    Alerts unseen = fresh;
    std::erase_if(unseen, [&](const Alert* alert) {
      const std::string& group = writer_.group().key;
      const Episode* shown_in = summary_that_showed(summary->group(), group, alert->id);
      if (shown_in == nullptr) return false;
      closed_summary = shown_in->incident;
      place_in_summary(*alert, *shown_in, summary_entry(group, alert->id.start), summary->group());
      return true;
    });
    if (unseen.empty() && !batch_.is_private) {
      summary_ = {IntakeAction::kRepeated, closed_summary};
      return;
    }
    // A summary does not say what a private group is about, so closing it does not close that.
    const Alerts& wanting = batch_.is_private ? fresh : unseen;
    const Demand demand = highest_demand(wanting);
    const bool capped =
        !unseen.empty() && is_storm(intake_.recording, intake_.config.rules.storm, demand.severity);
    capped ? cap(*summary, unseen) : open(wanting, demand);
  }

  void open(const Alerts& alerts, const Demand& demand) {
    Episode& episode = writer_.open({alerts.front()->id, "", demand}, title_of(alerts),
                                    ids_of(alerts), inheritance_of(alerts));
    list(episode, alerts);
    list(episode, batch_.firing);  // Including those that have been firing since an earlier one.
    if (!writer_.opened() || intake_.recording.dry_run) return;
    failed_ |= !count_opening(intake_.recording.context, intake_.config.rules.storm,
                              episode.incident, demand.severity);
  }

  void cap(TimelineWriter& summary, const Alerts& alerts) {
    Report entry{
        summary_entry(writer_.group().key, alerts.back()->id.start),
        batch_.is_private && !has_private_summary() ? "A private group" : summary_text(alerts),
        {highest_demand(alerts).severity}};
    if (has_private_summary()) entry.demand.rule = highest_demand(alerts).rule;
    entry.demand.rule.workspace = batch_.workspace;
    entry.demand.has_service = highest_demand(alerts).has_service;
    const StormLimit& limit = intake_.config.rules.storm;
    const crdt::WallTime now = intake_.recording.context.slack_time();
    const Episode* open = current_summary(summary.group(), entry.id, limit, now);
    const bool was_listed = open != nullptr && open->firings.contains(entry.id);
    const std::vector<FiringId> firings = ids_of(alerts);
    const Episode& episode = add_to_summary(summary, limit, entry, firings, now);
    for (const Alert* alert : alerts) place_in_summary(*alert, episode, entry.id, summary.group());
    failed_ |= !summary.finish();
    const bool repeats = was_listed && !summary.changed();
    summary_ = {repeats ? IntakeAction::kRepeated : IntakeAction::kCapped, episode.incident};
  }

  [[nodiscard]] std::string summary_text(const Alerts& alerts) const {
    const std::string first = alert_text(*alerts.front(), intake_.token);
    const std::size_t count = alerts.size() + payload_.truncated;
    return title_of(alerts) + '\n' +
           (count > 1 ? "first of " + count_of(count, "alert") + ": " : "") + first;
  }

  void note_resolutions() {
    if (batch_.resolved.empty()) return;
    crdt::WallTime last_end;
    for (const Alert* alert : batch_.resolved) {
      const Ending ending{alert->id, alert->end.value_or(alert->id.start), alert_name(*alert)};
      last_end = std::max(last_end, ending.end);
      writer_.end(ending);
      const Episode* episode = known_in_ ? nullptr : episode_covering(alert->id);
      if (episode != nullptr) known_in_ = episode->incident;
    }
    if (batch_.firing.empty() && payload_.truncated == 0 && !batch_.group)
      note_group_resolved(last_end);
  }

  void note_group_resolved(crdt::WallTime end) {
    Episode* open = writer_.group().open_episode();
    if (open != nullptr && open->has_unlisted()) {
      writer_.note_once(*open, std::string(kAllEndedNote), EventType::kAlertResolved,
                        "All alerts of the group");
    }
    auto summary = load_summary();
    if (!summary) return;
    summary->end({summary_entry(writer_.group().key, batch_.resolved.back()->id.start), end});
    failed_ |= !summary->finish();
    if (summary->changed()) summary_ = {IntakeAction::kUpdated, summary->changed()};
  }

  const Intake& intake_;
  const Payload& payload_;
  const Batch& batch_;
  TimelineWriter writer_;
  std::optional<ChannelId> known_in_;  // An incident that accounts for one of the alerts.
  std::optional<Receipt> summary_;     // Set if the group is in a storm's summary.
  std::map<const Alert*, Placement> placements_;
  bool failed_ = false;
};

}  // namespace

std::string lead_of(const Intake& intake, const Rule& rule) {
  if (rule.lead_schedule.empty()) return rule.lead;
  const auto [known, added] = intake.on_call.try_emplace(rule.lead_schedule);
  oncall::OnCallSetup setup(intake.recording.context);
  if (!added) return known->second;
  const oncall::People people = setup.on_call(rule.lead_schedule, setup.peer().now);
  if (!people.empty()) known->second = people.front();
  return known->second;
}

crdt::Result<Placed> place_alerts(const Intake& intake, Payload& payload) {
  const auto position = [&](const Alert* alert) {
    return static_cast<std::size_t>(alert - payload.alerts.data());
  };
  Placed placed;
  for (const Batch& batch : split_by_destination(intake, payload)) {
    auto group = find_group(intake, payload, batch);
    if (!group) return group.error();
    for (const Alert* alert : batch.firing)
      payload.alerts[position(alert)].id = current_firing(*group, alert->id);
    const std::string key = group->key;
    BatchIntake work(intake, payload, batch, *std::move(group));
    const auto done = work.run();
    if (!done) return alerts_not_stored();
    if (done->action > placed.receipt.action) placed.receipt = *done;
    for (const auto& [alert, placement] : work.placements()) {
      Placement& added = placed.placements[position(alert)] = placement;
      added.group = key;
      added.is_private = batch.is_private;
      added.severity = demand_of(intake, *alert).severity;
    }
  }
  return placed;
}

}  // namespace slack::alerts
