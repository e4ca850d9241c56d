#include "slack/features/alerts/show/listings.h"

#include <algorithm>
#include <utility>

#include "slack/domain/alert/attachment.h"
#include "slack/domain/alert/incident_facts.h"
#include "slack/domain/alert/model/self_alerts.h"

namespace slack::alerts {

std::optional<Placement> place_without_group(const Intake& intake, const AlertRecord& record,
                                             const Alert& alert) {
  const Routing routing =
      intake.config.route(alert.labels, intake.service, intake.routed_at(record));
  if (routing.service.empty()) return std::nullopt;
  const bool is_private = intake.rule_for(alert.labels).is_private ||
                          (record.firing() && record.details && record.details->is_private);
  if (is_private && !is_self_alert(routing)) return std::nullopt;
  Placement placement{.incident = Home::of_service(routing.service),
                      .id = alert.id,
                      .shown_as = alert.id,
                      .severity = routing.severity,
                      .is_new = !record.firing()};
  // A firing stays with its pages when its service is renamed.
  if (const Home home = record.firing() ? record.current().home() : Home();
      home.is_service() && intake.config.renames.present_service(home.service()) == routing.service)
    placement.incident = home;
  if (!record.listings.empty() && !record.current().home().is_service()) {
    const Listing& listing = record.current();
    const IncidentLookup incidents = closures_of(intake.recording.context);
    if (const IncidentFacts& shown_in = incidents(listing.incident); !shown_in.closure) {
      if (listing.group.empty()) placement.incident = listing.home();
      if (listing.group.empty()) return placement;
      if (record.firing()) return std::nullopt;
    }
  }
  return routing.opens_incident ? std::nullopt : std::optional(placement);
}

crdt::Result<Receipt> note_ended_listings(Recording recording, const AlertRecord& record) {
  Receipt receipt{IntakeAction::kUnmatched};
  const Resolution& end = record.end;
  for (std::size_t i = 0; i < record.listings.size(); ++i) {
    Listing listing = record.listings[i];
    if (!record.has_ended(listing)) continue;
    if (end.closed_by == kPagerActor) listing.actor = kPagerActor;
    if (listing.group.empty()) {
      if (receipt.action != IntakeAction::kUpdated)
        receipt = {IntakeAction::kRepeated, listing.home()};
      const bool is_noted = listing.home().is_service() || !record.details || recording.dry_run ||
                            i + 1 < record.listings.size() ||
                            note_attached(recording.context, recording.settings, *record.details,
                                          listing, EventType::kAlertResolved);
      if (!is_noted) return alerts_not_stored();
      continue;
    }
    auto group = load_group(recording.context, listing.group);
    if (!group) return group.error();
    recording.actor = listing.actor;
    TimelineWriter writer(recording, *std::move(group));
    const bool is_grouped = listing.began != crdt::WallTime();
    writer.end({listing.id(), is_grouped ? std::max(end.sent_end, listing.start) : end.at});
    if (!writer.finish()) return alerts_not_stored();
    if (writer.changed()) {
      receipt = {IntakeAction::kUpdated, writer.changed()};
    } else if (receipt.action != IntakeAction::kUpdated) {
      receipt = {IntakeAction::kRepeated, Home::from_name(listing.incident)};
    }
  }
  return receipt;
}

}  // namespace slack::alerts
