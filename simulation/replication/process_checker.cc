#include "simulation/replication/process_checker.h"

#include <string>

#include "simulation/check/bounds.h"

namespace simulation {

void ProcessChecker::poll(Time now) {
  const Observations& observed = cluster_.observations();
  if (observed.queue_max > kQueueMax) {
    verdict_.fail({Check::kQueueIsBounded, std::to_string(observed.queue_max), now});
  }
  if (!observed.spinning_node.empty()) {
    verdict_.fail({Check::kNoBusyWaiting, observed.spinning_node, now});
  }
  for (; alarms_seen_ < observed.alarms.size(); ++alarms_seen_) {
    check_alarm(now, observed.alarms[alarms_seen_].first, observed.alarms[alarms_seen_].second);
  }
  for (; rebuilds_seen_ < observed.rebuilds.size(); ++rebuilds_seen_) {
    check_rebuild(now, observed.rebuilds[rebuilds_seen_].first);
  }
}

void ProcessChecker::finish() {
  const Observations& observed = cluster_.observations();
  for (const Check check :
       {Check::kQueueIsBounded, Check::kNoBusyWaiting, Check::kEqualVersionsHaveEqualStates,
        Check::kNoFalseRollbackAlarm, Check::kEpochsAreBounded}) {
    coverage_.ran(check, observed.processes);
  }
}

// The product repairs both conditions, which would hide their cause from the other checks.
void ProcessChecker::check_alarm(Time now, NodeIndex node, const node::LogLine& notice) {
  const AffectedDocuments& affected = losses_.documents();
  const bool diverged = notice.code == gossip::NoticeCode::kDiverged;
  const Check check =
      diverged ? Check::kEqualVersionsHaveEqualStates : Check::kNoFalseRollbackAlarm;
  const bool excused = diverged ? affected.corrupted.contains(notice.document) ||
                                      affected.forked.contains(notice.document)
                                : losses_.had_hidden_rollback(node);
  if (excused) return coverage_.excused(check);
  verdict_.fail({check, name_of(node) + ": " + notice.text, now});
}

// A node takes a gain of two seconds in Slack's timestamps for a rollback. They are whole seconds,
// so that needs more than one second of drift.
void ProcessChecker::check_rebuild(Time now, NodeIndex node) {
  constexpr std::uint64_t kPerMillion = 1'000'000;
  if (nemesis_.recently_active() || losses_.is_corrupted(node) ||
      losses_.had_hidden_rollback(node)) {
    return coverage_.excused(Check::kEpochsAreBounded);
  }
  const auto seconds = static_cast<std::uint64_t>(now / 1s);
  const std::uint64_t count = ++unprovoked_rebuilds_[node];
  if (count <= seconds * cluster_.options().drift_ppm / kPerMillion) return;
  verdict_.fail({Check::kEpochsAreBounded,
                 name_of(node) + " has started " + std::to_string(count) + " without a fault",
                 now});
}

}  // namespace simulation
