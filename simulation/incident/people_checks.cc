#include "simulation/incident/people_checks.h"

#include <cstdint>
#include <set>
#include <string>

#include "slack/incident/model/audience.h"
#include "slack/users/people.h"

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

std::optional<Failure> check_people(const IncidentEvidence& evidence) {
  const bool refused = evidence.was_refused(slack::kUserInfo, "");
  const std::set<std::string> participants = open_participants(evidence);
  for (const auto& [user, stored] : evidence.people) {
    const auto entries = slack::users::read_person_entries(stored.document);
    for (const auto& [path, person] : entries) {
      if (person.name.empty() && person.time_zone.empty() && refused) continue;
      if (person.name == stored.name && person.time_zone == stored.time_zone) continue;
      return Failure{"safety", "the directory holds what Slack said", user + ": " + person.name};
    }
    for (const auto& [replica, writes] : stored.document.version().entries()) {
      if (writes <= kPersonWritesMax || evidence.far_clocks) continue;
      return Failure{"safety", "the directory is written only for a change", user};
    }
    if (entries.empty() && participants.contains(user)) {
      return Failure{"liveness", "every participant is in the directory", user};
    }
  }
  return std::nullopt;
}

}  // namespace simulation
