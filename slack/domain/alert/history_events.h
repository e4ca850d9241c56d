// Makes the events of a history from an alert's record, with their reasons as of now.
#pragma once

#include "slack/domain/alert/history.h"
#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/routing.h"

namespace slack::alerts {

// These REQUIRE the record's details.
[[nodiscard]] AlertHeading heading_of(const AlertRecord& record);
[[nodiscard]] crdt::WallTime start_of_firing(const AlertRecord& record);
// REQUIRES that the alert is resolved or closed.
[[nodiscard]] HistoryEvent end_event(const AlertRecord& record);

[[nodiscard]] HistoryEvent event_of_answer(const Answer& answer);
[[nodiscard]] HistoryEvent event_of_renewal(const std::string& person, crdt::WallTime at);
// It has neither an id nor a time.
[[nodiscard]] HistoryEvent event_of_silence(const Silence& silence);

// The following add to the history. A failure is ignored, because it must not stop a page.

// Does nothing for a repeat. `before` is the record without the report.
void note_report(FeatureContext& context, const AlertConfig& config, const AlertRecord& before,
                 const AlertDetails& details, const Listing& listing);
// `actor` is empty if Muster has moved the alert.
void note_move(FeatureContext& context, const AlertRecord& before, const Listing& listing,
               const std::string& actor);
// For a stored record whose firing has just ended.
void note_end(FeatureContext& context, const std::string& key);

}  // namespace slack::alerts
