#include "slack/features/alerts/store/follow_up.h"

#include <algorithm>

#include "slack/domain/alert/decide/attention.h"
#include "slack/features/alerts/store/report_writer.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {
namespace {

// Whether the other side of a partition has listed the current firing in `other`, and whoever
// closed that incident saw it.
bool is_closed_elsewhere(const AlertRecord& record, const IncidentFacts& other,
                         const IncidentLookup& incidents) {
  const Listing& current = record.current();
  const auto is_there = [&](const Listing& one) {
    return one.id() == current.id() && !record.has_ended(one) &&
           incidents(one.incident).id == other.id;
  };
  return other.id != incidents(current.incident).id && other.has_closed(record) &&
         std::ranges::any_of(record.listings, is_there) && record.overruled_closure() == nullptr &&
         !other.spares_unanswered();
}

// Delivers the alert again from its record. If a closed incident accounts for it, it gets a start
// after that closure. Each start derives from stored times, so peers open the same incident.
crdt::Result<void> list_again(FeatureContext& context, const AlertConfig& config,
                              const AlertRecord& record, const IncidentLookup& incidents) {
  const AlertDetails& details = record.details.value();
  const Listing& listing = record.current();
  const bool is_grouped = documents::kGroupedAlert.has(record.key);
  const Intake intake{
      {context, config.settings, listing.actor}, config, details.token, details.token_service};
  Payload payload{details.group_key, details.group_labels, {details.alert}, 0, is_grouped};
  Alert& alert = payload.alerts.front();
  alert.since = alert.since.value_or(alert.id.start);
  alert.id.start = !is_grouped && record.has_ended(listing) ? record.end.at + kTick : listing.start;
  const auto move_to = [&](const Placement& placement) -> crdt::Result<void> {
    if (!ReportWriter(intake, payload).move(record, placement)) return alerts_not_stored();
    return {};
  };
  if (const auto placement = place_without_group(intake, record, alert)) return move_to(*placement);
  auto placed = place_alerts(intake, payload);
  const auto is_closed = [&] {
    return placed && !placed->placements.empty() && placed->placements.at(0).is_closed;
  };
  if (const auto& closure = incidents(listing.incident).closure; closure && is_closed()) {
    const IncidentFacts& covering = incidents(placed->placements.at(0).incident.name());
    if (is_closed_elsewhere(record, covering, incidents)) return move_to(placed->placements.at(0));
    const auto closed_at = std::chrono::floor<std::chrono::milliseconds>(
        std::max(closure->at, covering.closure.value_or(*closure).at));
    alert.id.start = std::max<crdt::WallTime>(closed_at, alert.id.start) + kTick;
    placed = place_alerts(intake, payload);
  }
  if (!placed || is_closed()) return alerts_not_stored();
  if (placed->placements.empty()) return {};  // A rule ignores it now.
  return move_to(placed->placements.at(0));
}

}  // namespace

bool may_need_repair(const AlertRecord& record, const IncidentLookup& incidents) {
  if (record.listings.empty()) return false;
  if (!record.firing()) {
    return !std::ranges::all_of(record.listings,
                                [](const Listing& one) { return one.home().is_service(); });
  }
  return record.has_ended(record.current()) ||
         incidents(record.current().incident).closure.has_value();
}

crdt::Result<std::optional<crdt::WallTime>> repair_alert(FeatureContext& context,
                                                         const AlertConfig& config,
                                                         const std::string& key,
                                                         const IncidentLookup& incidents) {
  const std::optional<crdt::WallTime> done;
  auto record = load_record(context, key);
  if (!record) return record.error();
  if (record->listings.empty()) return done;
  if (const auto noted = note_ended_listings({context, config.settings, {}}, *record); !noted)
    return noted.error();
  if (!record->details) return done;
  const IncidentFacts& shown_in = incidents(record->current().incident);
  collect(*record, incidents, config, context.cluster_time());
  if (shown_in.is_purged && record->state() != AlertState::kFiring)
    context.update(key, context.cluster_time(), remove_details);
  if (!is_unlisted(*record, incidents) || !record->details.value().fixed_policies.empty())
    return done;
  // What a person has closed gets another incident only when it pages.
  const Routing routing = routing_of(*record, config);
  if (const auto until = muted_by_closure(*record, routing, config)) {
    if (routing.silence) return done;
    if (*until > context.cluster_time()) return until;
  }
  const auto listed = list_again(context, config, *record, incidents);
  if (!listed) return listed.error();
  return done;
}

}  // namespace slack::alerts
