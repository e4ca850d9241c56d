#include "simulation/incident/postmortem_checks.h"

#include <algorithm>

#include "simulation/incident/notice_tally.h"
#include "simulation/plan/incidents.h"
#include "slack/domain/incident/model/postmortem_parts.h"

namespace simulation {
namespace {

// Returns the incident that users see in place of `first`, or null if data was lost on the way.
const StoredIncident* remaining_incident(const IncidentEvidence& evidence,
                                         const StoredIncident& first) {
  const StoredIncident* at = &first;
  for (std::set<std::string> seen; !evidence.lost_documents.contains(at->key);) {
    const auto next = at->state().merged_into;
    if (!next || !seen.insert(at->key).second) return at;
    const auto found = std::ranges::find(evidence.incidents, *next, &StoredIncident::id);
    if (found == evidence.incidents.end()) return at;
    at = &*found;
  }
  return nullptr;
}

}  // namespace

std::optional<Failure> check_postmortems(const IncidentEvidence& evidence, Coverage& coverage) {
  std::set<crdt::RequestId> undone;
  for (const StoredIncident& incident : evidence.incidents) {
    for (const auto& activity : incident.handlings) undone.insert(activity.undoes);
  }
  for (const StoredIncident& incident : evidence.incidents) {
    const StoredIncident* remaining = remaining_incident(evidence, incident);
    for (const auto& activity : incident.handlings) {
      const auto request = evidence.requests.find(activity.request);
      if (request == evidence.requests.end()) continue;  // A step of a page.
      const Command& step = request->second.step;
      const auto paragraph = paragraph_of_step(step);
      if (!paragraph || undone.contains(activity.request)) continue;
      if (remaining == nullptr) {
        coverage.excused(Check::kPostmortemKeepsParagraphs);
        continue;
      }
      coverage.ran(Check::kPostmortemKeepsParagraphs);
      const crdt::Document& document = remaining->document;
      const std::string shown = slack::incident::section_markup(document, paragraph->section);
      if (!has_text("\n\n" + shown + "\n\n", "\n\n" + paragraph->text + "\n\n")) {
        // A merge may still be under way.
        return Failure{Check::kPostmortemKeepsParagraphs,
                       remaining->key + " lacks " + description_of_incident_step(step), Time{},
                       incident.merged ? FailureKind::kLiveness : FailureKind::kSafety};
      }
      const auto versions = slack::incident::section_versions(document, paragraph->section);
      coverage.reach(versions.size() > 1 ? CoveragePoint::kParagraphInConflict
                                         : CoveragePoint::kParagraphKept);
    }
  }
  return std::nullopt;
}

}  // namespace simulation
