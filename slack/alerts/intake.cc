#include "slack/alerts/intake.h"

#include <algorithm>
#include <bit>

#include "crdt/base/number_in.h"
#include "slack/alerts/episodes.h"
#include "slack/alerts/storm.h"
#include "slack/alerts/unmatched.h"
#include "slack/alerts/wording.h"
#include "slack/incident/view/phrases.h"

namespace slack::alerts {
namespace {

using Alerts = std::vector<const Alert*>;

// The alerts of a delivery that the rules send to one workspace with one visibility.
struct Batch {
  std::string workspace;
  bool is_private = false;
  Alerts firing{};
  Alerts resolved{};
};

std::vector<Batch> split_by_destination(const Rules& rules, const Payload& payload) {
  std::vector<Batch> batches;
  for (const Alert& alert : payload.alerts) {
    const Rule& rule = rules.rule_for(alert.labels);
    if (rule.ignore) continue;
    auto batch = std::ranges::find_if(batches, [&](const Batch& one) {
      return one.workspace == rule.workspace && one.is_private == rule.is_private;
    });
    if (batch == batches.end()) batch = batches.insert(batch, {rule.workspace, rule.is_private});
    (alert.end ? batch->resolved : batch->firing).push_back(&alert);
  }
  return batches;
}

class BatchIntake {
 public:
  BatchIntake(const Intake& intake, const Payload& payload, const Batch& batch, Group group)
      : intake_(intake),
        payload_(payload),
        batch_(batch),
        recorder_(intake.context, intake.settings, intake.actor, std::move(group)) {}

  // Returns nothing if the store failed.
  std::optional<Receipt> run() {
    const Alerts fresh = list_late_alerts();
    if (Episode* open = fresh.empty() ? nullptr : recorder_.group().open_episode()) {
      list(*open, fresh);
    } else if (!fresh.empty()) {
      open_or_cap(fresh);
    }
    note_resolutions();
    if (!recorder_.finish() || failed_) return std::nullopt;
    if (recorder_.opened()) return Receipt{IntakeAction::kOpened, recorder_.opened()};
    if (summary_) return summary_;
    if (recorder_.changed()) return Receipt{IntakeAction::kUpdated, recorder_.changed()};
    return Receipt{known_in_ ? IntakeAction::kRepeated : IntakeAction::kUnmatched, known_in_};
  }

 private:
  // Prefers an episode that lists the firing, and among those the newest.
  Episode* episode_covering(const FiringId& id) {
    Episode* found = nullptr;
    for (Episode& episode : recorder_.group().episodes) {
      if (!covers(episode, id, may_be_late(episode, id, recorder_.now()))) continue;
      if (found == nullptr || episode.firings.contains(id)) found = &episode;
    }
    return found;
  }

  // Returns the firing alerts that no episode covers.
  Alerts list_late_alerts() {
    Alerts fresh;
    std::map<std::size_t, Alerts> late;  // By the episode's position.
    std::vector<Episode>& episodes = recorder_.group().episodes;
    for (const Alert* alert : batch_.firing) {
      const Episode* episode = episode_covering(alert->id);
      if (episode == nullptr) {
        fresh.push_back(alert);
        continue;
      }
      known_in_ = episode->incident;
      late[static_cast<std::size_t>(episode - episodes.data())].push_back(alert);
    }
    for (const auto& [position, alerts] : late) list(episodes[position], alerts);
    return fresh;
  }

  // The count is noted again each time it doubles.
  void list(Episode& episode, const Alerts& alerts) {
    std::vector<Report> reports;
    for (const Alert* alert : alerts) {
      if (episode.firings.contains(alert->id)) continue;
      reports.push_back({alert->id, reports.size() < kListedAlertsMax ? alert_text(*alert) : ""});
    }
    known_in_ = episode.incident;
    const std::size_t unlisted =
        recorder_.list(episode, reports, kListedAlertsMax) + payload_.truncated;
    const auto level = static_cast<int>(std::bit_width(unlisted));
    const bool noted = std::ranges::any_of(episode.notes, [&](const std::string& note) {
      return crdt::number_in<int>(note).value_or(0) >= level;
    });
    if (unlisted == 0 || noted) return;
    recorder_.note_once(episode, std::to_string(level), EventType::kAlertsCapped,
                        count_of(unlisted, "more firing alert") + ", too many to list here");
  }

  // The most severe alert chooses the rule.
  [[nodiscard]] Opening opening_for(const Alerts& alerts) const {
    const auto severity_of = [&](const Alert* alert) {
      return severity_for(intake_.settings, intake_.rules.rule_for(alert->labels), alert->labels);
    };
    const Alert* worst = alerts.front();
    const Severity* severity = severity_of(worst);
    for (const Alert* alert : alerts) {
      const Severity* other = severity_of(alert);
      if (other == nullptr || (severity != nullptr && severity <= other)) continue;
      worst = alert;
      severity = other;
    }
    return {group_title(payload_.group_labels, alerts), severity,
            intake_.rules.rule_for(worst->labels)};
  }

  std::optional<Recorder> load_summary() {
    auto summary = load_group(intake_.context, summary_key(batch_.workspace));
    failed_ |= !summary;
    if (!summary) return std::nullopt;
    return Recorder(intake_.context, intake_.settings, intake_.actor, *std::move(summary));
  }

  void open_or_cap(const Alerts& fresh) {
    auto summary = load_summary();
    if (!summary) return;
    const FiringId entry = summary_entry(recorder_.group().key, fresh.back()->id.start);
    // A summary does not say what a private group is about, so that still needs its own incident.
    const auto listing = summary_listing(summary->group(), entry);
    if (listing && !batch_.is_private) {
      summary_ = {IntakeAction::kRepeated, listing};
      return;
    }
    const Opening opening = opening_for(fresh);
    const StormLimit& limit = intake_.rules.storm;
    if (is_storm(intake_.context, limit)) {
      const Report report{entry, batch_.is_private ? "A private group" : summary_text(fresh)};
      summary_ = {IntakeAction::kCapped, add_to_summary(*summary, limit, report, opening)};
      failed_ |= !summary->finish();
      intake_.context.count("alert_deliveries_capped");
      return;
    }
    Episode& episode = recorder_.open(fresh.front()->id.start, opening);
    list(episode, fresh);
    list(episode, batch_.firing);  // Including those that have been firing since an earlier one.
    if (recorder_.opened()) failed_ |= !count_opening(intake_.context, limit, episode.incident);
  }

  [[nodiscard]] std::string summary_text(const Alerts& alerts) const {
    const std::string first = alert_text(*alerts.front());
    const std::size_t count = alerts.size() + payload_.truncated;
    return group_title(payload_.group_labels, alerts) + '\n' +
           (count > 1 ? "first of " + count_of(count, "alert") + ": " : "") + first;
  }

  void note_resolutions() {
    if (batch_.resolved.empty()) return;
    std::vector<Ending> unmatched;
    crdt::WallTime last_end;
    for (const Alert* alert : batch_.resolved) {
      const Ending ending{alert->id, alert->end.value_or(alert->id.start), alert_name(*alert)};
      last_end = std::max(last_end, ending.end);
      if (!recorder_.end(ending) && unmatched.size() < kListedAlertsMax)
        unmatched.push_back(ending);
      const Episode* episode = known_in_ ? nullptr : episode_covering(alert->id);
      if (episode != nullptr) known_in_ = episode->incident;
    }
    failed_ |= !keep_unmatched(intake_.context, recorder_.group().key, unmatched);
    if (batch_.firing.empty() && payload_.truncated == 0) note_group_resolved(last_end);
  }

  void note_group_resolved(crdt::WallTime end) {
    Episode* open = recorder_.group().open_episode();
    if (open != nullptr && open->has_unlisted()) {
      recorder_.note_once(*open, "all", EventType::kAlertResolved, "All alerts of the group");
    }
    auto summary = load_summary();
    if (!summary) return;
    summary->end({summary_entry(recorder_.group().key, batch_.resolved.back()->id.start), end});
    failed_ |= !summary->finish();
    if (summary->changed()) summary_ = {IntakeAction::kUpdated, summary->changed()};
  }

  const Intake& intake_;
  const Payload& payload_;
  const Batch& batch_;
  Recorder recorder_;
  std::optional<ChannelId> known_in_;  // An incident that accounts for one of the alerts.
  std::optional<Receipt> summary_;     // Set if the group is in a storm's summary.
  bool failed_ = false;
};

}  // namespace

crdt::Result<Receipt> receive(const Intake& intake, const Payload& payload) {
  Receipt receipt;
  for (const Batch& batch : split_by_destination(intake.rules, payload)) {
    const std::string key = group_key(
        {intake.actor, payload.group_key, batch.workspace, batch.is_private ? "private" : ""});
    auto group = load_group(intake.context, key);
    if (!group) return group.error();
    const auto done = BatchIntake(intake, payload, batch, *std::move(group)).run();
    if (!done) return crdt::Error("this peer could not store the alerts; try another one");
    if (done->action > receipt.action) receipt = *done;
  }
  return receipt;
}

}  // namespace slack::alerts
