// Sets an incident's service and labels.
#pragma once

#include <string>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/model/labels.h"

namespace slack::incident {

// Both declare the incident if necessary. An empty value removes the service or the label.
void set_service(Draft& draft, const std::string& name);
void set_labels(Draft& draft, const LabelValues& labels);

// Returns them with the draft's changes.
[[nodiscard]] IncidentTraits traits_of(Draft& draft);

// Returns the traits that an incident had after each of its activities since `since`, if those are
// put into one order. Mistakes that were undone are left out.
[[nodiscard]] std::vector<IncidentTraits> past_traits(Draft& draft, const History& history,
                                                      crdt::WallTime since);

}  // namespace slack::incident
