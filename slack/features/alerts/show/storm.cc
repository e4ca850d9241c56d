#include "slack/features/alerts/show/storm.h"

#include <algorithm>

#include "slack/domain/incident/render/phrases.h"
#include "slack/features/alerts/show/demands.h"
#include "slack/features/alerts/show/episodes.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {
namespace {

// An opening from the future, by a wrong clock, must not count forever.
bool is_within_period(const crdt::Document::Group& opening, const StormLimit& limit,
                      crdt::WallTime now) {
  return std::chrono::abs(now - time_of(opening.front().timestamp)) < limit.period;
}

std::string summary_title(const StormLimit& limit) {
  const auto minutes = static_cast<std::size_t>(limit.period.count());
  return "Alert storm: more than " + count_of(limit.incidents, "incident") + " in " +
         count_of(minutes, "minute");
}

}  // namespace

bool is_storm(const Recording& recording, const StormLimit& limit, std::string_view severity) {
  FeatureContext& context = recording.context;
  const auto document = context.copy_of(documents::kStormCount.key());
  if (!document) return false;
  const auto count = std::ranges::count_if(document->groups(), [&](const auto& opening) {
    return is_within_period(opening.second, limit, context.slack_time()) &&
           !is_more_severe(recording.settings, severity, opening.second.front().value);
  });
  return static_cast<std::size_t>(count) >= limit.incidents;
}

bool count_opening(FeatureContext& context, const StormLimit& limit, const ChannelId& incident,
                   const std::string& severity) {
  const crdt::WallTime now = context.slack_time();
  return context.update(documents::kStormCount.key(), now, [&](crdt::Edit& edit) {
    for (const auto& [path, leaves] : edit.document().groups()) {
      if (!is_within_period(leaves, limit, now)) edit.remove(path);
    }
    edit.write(incident.name(), severity);
  });
}

std::string summary_key(const std::string& workspace) { return group_key({"storm", workspace}); }

FiringId summary_entry(const std::string& group, crdt::WallTime start) {
  return {start, crdt::request_id_of({group}).high};
}

// Two groups can have an alert with the same fingerprint and start.
FiringId id_in_summary(const FiringId& entry, const FiringId& id) {
  return {id.start, id.fingerprint ^ entry.fingerprint};
}

const Episode* summary_that_showed(const Group& summary, const std::string& group,
                                   const FiringId& id) {
  const FiringId entry = summary_entry(group, id.start);
  for (const Episode& episode : summary.episodes) {
    if (!episode.closed_at) continue;
    const auto flag = episode.seen_flags.find(id_in_summary(entry, id).text());
    if (flag != episode.seen_flags.end() && flag->second) return &episode;
    // Without flags, an entry stands for all alerts of its group that had begun.
    const bool marked = has_seen_flags(episode);
    for (const auto& [listed, firing] : episode.firings) {
      if ((marked && firing.demand) || listed.fingerprint != entry.fingerprint) continue;
      if (listed.start >= id.start && was_seen(episode, listed)) return &episode;
    }
  }
  return nullptr;
}

Episode* current_summary(Group& summary, const FiringId& entry, const StormLimit& limit,
                         crdt::WallTime now) {
  Episode* current = nullptr;
  for (Episode& episode : summary.episodes) {
    if (episode.closed_at) continue;
    if (episode.firings.contains(entry)) return &episode;
    const auto is_recent = [&](const auto& firing) {
      return now - firing.second.recorded_at < limit.period;
    };
    if (episode.firings.empty() || std::ranges::any_of(episode.firings, is_recent))
      current = &episode;
  }
  return current;
}

const Episode& add_to_summary(TimelineWriter& summary, const StormLimit& limit, const Report& entry,
                              const std::vector<FiringId>& firings, crdt::WallTime now) {
  std::vector<FiringId> flags;
  flags.reserve(firings.size());
  for (const FiringId& id : firings) flags.push_back(id_in_summary(entry.id, id));
  Episode* open = current_summary(summary.group(), entry.id, limit, now);
  Episode& episode = open != nullptr ? *open : summary.open(entry, summary_title(limit), flags);
  summary.mark_as_summary(episode);
  summary.escalate(episode, entry.demand);
  if (summary.list(episode, {entry}, kSummaryGroupsMax).empty()) {
    summary.add_seen_flags(episode, flags);
  } else {
    summary.note_once(episode, "full", EventType::kAlertsCapped,
                      "more alert groups than the " + std::to_string(kSummaryGroupsMax) +
                          " that this timeline lists");
  }
  return episode;
}

}  // namespace slack::alerts
