#include "simulation/incident/people_checks.h"

#include <cstdint>
#include <set>
#include <string>

#include "slack/domain/incident/model/audience.h"
#include "slack/domain/people/people.h"
#include "slack/workspace/outbound/web_api.h"

namespace simulation {
namespace {

// Profiles do not change in a run. One replica may record a refusal and then the name, and may
// write the name again after corruption.
constexpr std::uint64_t kPersonWritesMax = 3;

std::set<std::string> open_participants(const IncidentEvidence& evidence) {
  namespace incident = slack::incident;
  std::set<std::string> users;
  for (const StoredIncident& stored : evidence.incidents) {
    const auto state = stored.state();
    if (!state.open() || !state.channel || state.merged_into) continue;
    users.merge(incident::participants_of(stored.document, state));
  }
  return users;
}

}  // namespace

std::optional<Failure> check_people(const IncidentEvidence& evidence, Coverage& coverage) {
  const bool refused = evidence.was_refused(slack::kUserInfo, "");
  const std::set<std::string> participants = open_participants(evidence);
  for (const auto& [user, stored] : evidence.people) {
    const auto entries = slack::users::read_person_entries(stored.document);
    for (const auto& [path, person] : entries) {
      const bool unknown = person.name.empty() && person.time_zone.empty() && refused;
      if (!coverage.runs_unless(unknown, Check::kDirectoryMatchesSlack)) continue;
      if (person.name == stored.name && person.time_zone == stored.time_zone) continue;
      return Failure{Check::kDirectoryMatchesSlack, user + ": " + person.name};
    }
    for (const auto& [replica, writes] : stored.document.version().entries()) {
      if (!coverage.runs_unless(evidence.far_clocks, Check::kDirectoryWritesAreBounded)) continue;
      if (writes <= kPersonWritesMax) continue;
      return Failure{Check::kDirectoryWritesAreBounded, user};
    }
    if (!participants.contains(user)) continue;
    coverage.ran(Check::kParticipantsAreInDirectory);
    if (entries.empty()) return Failure{Check::kParticipantsAreInDirectory, user};
  }
  return std::nullopt;
}

}  // namespace simulation
