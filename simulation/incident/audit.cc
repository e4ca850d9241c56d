#include "simulation/incident/audit.h"

#include "simulation/incident/event_checks.h"
#include "simulation/incident/message_checks.h"
#include "simulation/incident/people_checks.h"
#include "simulation/incident/postmortem_checks.h"
#include "simulation/incident/record_checks.h"

namespace simulation {
namespace {

// The last of three reminders is due after four minutes.
constexpr Duration kRemindersEnd = 5min;
constexpr Duration kIncidentPoll = 1min;
// Summaries share a rate limit with up to 200 boards, and a refused call waits for five minutes.
constexpr int kIncidentPollsMax = 30;

std::optional<Failure> inspect_incidents(IncidentWorkload& workload,
                                         const std::vector<NodeIndex>& peers, Coverage& coverage) {
  const IncidentEvidence evidence = workload.evidence(peers.front());
  if (auto failure = check_incident_events(evidence, coverage)) return failure;
  if (auto failure = check_incident_records(evidence, coverage)) return failure;
  if (auto failure = check_postmortems(evidence, coverage)) return failure;
  if (auto failure = check_incident_messages(evidence, coverage)) return failure;
  if (auto failure = check_people(evidence, coverage)) return failure;
  for (std::size_t i = 1; i < peers.size(); ++i) {
    if (auto failure = compare_histories(evidence, workload.evidence(peers[i]), coverage))
      return failure;
  }
  return std::nullopt;
}

}  // namespace

std::optional<Failure> audit_incidents(IncidentWorkload& workload,
                                       const std::vector<NodeIndex>& peers,
                                       const std::function<void(Duration)>& pass,
                                       Coverage& coverage) {
  if (!workload.enabled()) return std::nullopt;
  workload.configure(peers.front());  // A fault may have destroyed the settings.
  for (int poll = 0; !workload.idle() && poll < kIncidentPollsMax; ++poll) pass(kIncidentPoll);
  pass(kRemindersEnd);
  for (int poll = 0;; ++poll) {
    Coverage reached;
    auto failure = inspect_incidents(workload, peers, reached);
    if (!failure) coverage.add(reached);
    if (!failure || failure->kind == FailureKind::kSafety || poll == kIncidentPollsMax)
      return failure;
    pass(kIncidentPoll);
  }
}

std::optional<Failure> compare_histories(const IncidentEvidence& one, const IncidentEvidence& other,
                                         Coverage& coverage) {
  for (std::size_t i = 0; i < one.incidents.size(); ++i) {
    if (!one.incidents[i].history.empty()) coverage.ran(Check::kHistoriesAreEqual);
    if (one.incidents[i].history == other.incidents.at(i).history) continue;
    return Failure{Check::kHistoriesAreEqual, one.incidents[i].key};
  }
  return std::nullopt;
}

}  // namespace simulation
