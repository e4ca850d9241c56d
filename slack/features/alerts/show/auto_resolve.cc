#include "slack/features/alerts/show/auto_resolve.h"

#include <algorithm>

#include "slack/domain/alert/incident_facts.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/model/click.h"
#include "slack/features/alerts/show/episodes.h"

namespace slack::alerts {
namespace {

constexpr std::chrono::minutes kReopensWithin{30};

bool has_recovered(FeatureContext& context, const AlertIndex& index, const Episode& episode) {
  const auto has_ended = [](const auto& firing) { return firing.second.end.has_value(); };
  if (episode.firings.empty() || !std::ranges::all_of(episode.firings, has_ended)) return false;
  const bool fires =
      std::ranges::any_of(index.rows_of(episode.incident), [&](const AlertIndex::Row& row) {
        const auto record = view_record(context, row.key);
        return !record || (record->firing() && record->current().incident == row.incident);
      });
  const auto document = context.copy_of(episode.incident.incident_key());
  if (fires || !document) return false;
  const auto history = load_history(context, episode.incident, *document);
  return history && std::ranges::none_of(*history, is_work);
}

// Peers that replace the same value make the same request.
bool set_phase(FeatureContext& context, const Settings& settings, const ChannelId& id,
               std::string_view phase) {
  const FieldId field{FieldKind::kPhase};
  const auto document = context.document(id.incident_key());
  if (!document) return false;
  const RequestOrigin origin{
      crdt::request_id_of(
          {"recovery", id.name(), encode(incident::version_of(**document, field.path()))}),
      kPagerActor, std::chrono::floor<std::chrono::seconds>(context.slack_time())};
  return !commit_draft(context, situation_of(context, id, settings), origin, [&](Draft& draft) {
    draft.mark_as_seen(field);
    change_field(draft, field, std::string(phase));
    // This tells that no other flag is set because nobody has closed an alert.
    if (phase == kResolved) set_seen_flag(draft.edit(), kOpeningFlag);
  });
}

}  // namespace

bool resolve_after_recovery(FeatureContext& context, const Settings& settings,
                            const AlertIndex& index, const std::string& group_key) {
  const auto group = load_group(context, group_key);
  if (!group || !index.is_complete()) return false;
  return std::ranges::all_of(group->episodes, [&](const Episode& episode) {
    return episode.closed_at || !episode.follows_alerts ||
           !has_recovered(context, index, episode) ||
           set_phase(context, settings, episode.incident, kResolved);
  });
}

void reopen_after_recovery(TimelineWriter& writer) {
  const Recording& recording = writer.recording();
  Group& group = writer.group();
  if (group.episodes.empty() || group.open_episode() != nullptr) return;
  Episode& latest = group.episodes.back();
  if (!latest.has_recovered || latest.closed_at < recording.context.slack_time() - kReopensWithin)
    return;
  if (recording.dry_run ||
      set_phase(recording.context, recording.settings, latest.incident, kInvestigating)) {
    latest.closed_at.reset();
  }
}

}  // namespace slack::alerts
