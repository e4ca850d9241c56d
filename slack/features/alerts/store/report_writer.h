// Stores what senders report in the alerts' own documents, and has incidents show it.
#pragma once

#include <map>
#include <string>

#include "slack/domain/alert/standing.h"
#include "slack/features/alerts/show/placement.h"

namespace slack::alerts {

// Writes the records of one delivery's firing alerts.
class ReportWriter {
 public:
  ReportWriter(const Intake& intake, const Payload& payload);

  // `alert` is as the sender reported it at `time`. These return false if the store failed.
  [[nodiscard]] bool store(const AlertRecord& record, const Alert& alert,
                           const Placement& placement, crdt::WallTime time);
  // Records that another incident shows the alert, which has not been reported again.
  [[nodiscard]] bool move(const AlertRecord& record, const Placement& placement);

 private:
  [[nodiscard]] Listing listing_for(const AlertRecord& record, const Placement& placement,
                                    crdt::WallTime time);
  [[nodiscard]] AlertDetails details_for(const AlertRecord& record, const Alert& alert,
                                         const Placement& placement) const;
  [[nodiscard]] std::optional<Revival> revival_for(const AlertRecord& record,
                                                   const Listing& listing,
                                                   const Placement& placement) const;

  const Intake& intake_;
  FeatureContext& context_;
  const Payload& payload_;
  IncidentLookup incidents_;
  std::map<ChannelId, std::string> marks_;  // One serves all alerts of the delivery.
};

// Returns where a firing alert goes if that is not an incident of its group: to its service, or to
// the incident that a person has attached it to.
[[nodiscard]] std::optional<Placement> place_without_group(const Intake& intake,
                                                           const AlertRecord& record,
                                                           const Alert& alert);
// For such a placement.
[[nodiscard]] inline Receipt receipt_of(const Placement& placement) {
  return {placement.is_new ? IntakeAction::kOpened : IntakeAction::kRepeated, placement.incident};
}

// Takes a delivery of Alertmanager or Grafana. After an error, part of it may be stored. Repeating
// it completes the rest.
[[nodiscard]] crdt::Result<Receipt> receive_group(const Intake& intake, Payload payload);

// Notes the end of the record's ended firings on their timelines. The action is kUpdated if that
// changed one.
[[nodiscard]] crdt::Result<Receipt> note_ended_listings(Recording recording,
                                                        const AlertRecord& record);

}  // namespace slack::alerts
