#include "slack/alerts/storm.h"

#include <algorithm>

#include "slack/alerts/episodes.h"
#include "slack/incident/view/phrases.h"

namespace slack::alerts {
namespace {

constexpr std::string_view kOpenedKey = "alert/opened";

// An opening from the future, by a wrong clock, must not count forever.
bool is_within_period(const crdt::Document::Group& opening, const StormLimit& limit,
                      crdt::WallTime now) {
  return std::chrono::abs(now - time_of(opening.front().rank)) < limit.period;
}

Episode& summary_episode(Recorder& summary, const StormLimit& limit, const FiringId& entry,
                         const Opening& capped) {
  if (Episode* open = summary.group().open_episode()) return *open;
  for (Episode& episode : summary.group().episodes) {
    if (covers(episode, entry, false)) return episode;
  }
  const auto minutes = static_cast<std::size_t>(limit.period.count());
  Opening opening{"Alert storm: more than " + count_of(limit.incidents, "incident") + " in " +
                      count_of(minutes, "minute"),
                  capped.severity};
  opening.rule.workspace = capped.rule.workspace;
  return summary.open(entry.start, opening);
}

}  // namespace

bool is_storm(FeatureContext& context, const StormLimit& limit) {
  const auto document = context.copy_of(std::string(kOpenedKey));
  if (!document) return false;
  const auto count = std::ranges::count_if(document->groups(), [&](const auto& opening) {
    return is_within_period(opening.second, limit, context.slack_time());
  });
  return static_cast<std::size_t>(count) >= limit.incidents;
}

bool count_opening(FeatureContext& context, const StormLimit& limit, const ChannelId& incident) {
  const crdt::WallTime now = context.slack_time();
  return context.update(std::string(kOpenedKey), now, [&](crdt::Edit& edit) {
    for (const auto& [path, leaves] : edit.document().groups()) {
      if (!is_within_period(leaves, limit, now)) edit.remove(path);
    }
    edit.write(incident.name(), "");
  });
}

std::string summary_key(const std::string& workspace) { return group_key({"storm", workspace}); }

FiringId summary_entry(const std::string& group, crdt::WallTime start) {
  return {start, crdt::request_id_of({group}).high};
}

std::optional<ChannelId> summary_listing(const Group& summary, const FiringId& entry) {
  for (const Episode& episode : summary.episodes) {
    for (const auto& [id, firing] : episode.firings) {
      if (id.fingerprint == entry.fingerprint && id.start >= entry.start) return episode.incident;
    }
  }
  return std::nullopt;
}

ChannelId add_to_summary(Recorder& summary, const StormLimit& limit, const Report& entry,
                         const Opening& capped) {
  Episode& episode = summary_episode(summary, limit, entry.id, capped);
  if (summary.list(episode, {entry}, kSummaryGroupsMax) > 0) {
    summary.note_once(episode, "full", EventType::kAlertsCapped,
                      "more alert groups than the " + std::to_string(kSummaryGroupsMax) +
                          " that this timeline lists");
  }
  return episode.incident;
}

}  // namespace slack::alerts
