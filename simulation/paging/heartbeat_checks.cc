#include "simulation/paging/heartbeat_checks.h"

#include <algorithm>
#include <utility>

#include "simulation/plan/paging.h"

namespace simulation {
namespace {

// Peers take turns of a second to change an alert, and the sixth peer's turn is the last.
constexpr Duration kHeartbeatActsWithin = 7s;
// A peer notices only this often that another has resolved the alert.
constexpr Duration kHeartbeatRechecksEvery = 30s;
constexpr Duration kBeatSpreadsWithin = 3s;  // Without faults.

}  // namespace

void HeartbeatChecks::accepted(const std::string& name, Time sent) {
  const auto [streak, added] = streaks_.try_emplace(name);
  const Time now = scheduler_.now();
  if (added || now - streak->second.last > gap_max_) streak->second.first = now;
  streak->second.last = std::max(streak->second.last, sent);
}

void HeartbeatChecks::sample_cluster(bool fault_free, Duration spread) {
  if (!fault_free) troubled_at_ = scheduler_.now();
  gap_max_ = kBeatSilenceMax - kBeatSpreadsWithin - spread;
}

bool HeartbeatChecks::keeps_arriving(const std::string& name) const {
  const auto streak = streaks_.find(name);
  if (streak == streaks_.end()) return false;
  const Time now = scheduler_.now();
  const Time since = std::max(streak->second.first, troubled_at_);
  return now > since + kBeatSpreadsWithin + kHeartbeatActsWithin &&
         now < streak->second.last + gap_max_;
}

void HeartbeatChecks::sample(const PeerSample& sample) {
  for (const auto& [name, beat] : sample.view.beats) {
    bool firing = false;
    bool is_new = false;  // It may have ended between two samples.
    for (const StoredPage& stored : sample.view.pages) {
      if (stored.merged || stored.source != name) continue;
      firing |= !stored.firing.empty();
      for (const std::string& alert : stored.alerts) is_new |= alerts_.insert(alert).second;
    }
    if (is_new) coverage_.reach(CoveragePoint::kHeartbeatMissed);
    Silence& silence = silences_[{sample.peer, name}];
    if (silence.beat != beat) silence = {beat, scheduler_.now()};
    check_raised(sample, name, firing);
    if (!keeps_arriving(name)) continue;
    coverage_.reach(CoveragePoint::kHeartbeatQuietChecked);
    coverage_.ran(Check::kLiveHeartbeatHasNoAlert);
    if (!firing && !is_new) continue;
    verdict_.fail({Check::kLiveHeartbeatHasNoAlert,
                   name + " has one on " + names_of({sample.peer}) + ", after a beat at " +
                       to_text(streaks_.at(name).last),
                   scheduler_.now()});
  }
}

void HeartbeatChecks::check_raised(const PeerSample& sample, const std::string& name, bool firing) {
  Silence& silence = silences_.at({sample.peer, name});
  const Time now = scheduler_.now();
  if (firing) silence.alert_seen_at = fired_at_[name] = now;
  const bool raised_elsewhere =
      sample.view.missed.contains(name) && fired_at_[name] > silence.since;
  const bool excused = raised_elsewhere && !silence.alert_seen_at;
  Time due = std::max(silence.since, sample.works_since) + kBeatSilenceMax;
  if (now > due && !std::exchange(silence.counted, true)) {
    excused ? coverage_.excused(Check::kMissedHeartbeatHasAlert)
            : coverage_.ran(Check::kMissedHeartbeatHasAlert);
  }
  if (excused) return;
  if (silence.alert_seen_at) due = std::max(due, *silence.alert_seen_at + kHeartbeatRechecksEvery);
  if (now <= due + kHeartbeatActsWithin) return;
  verdict_.fail({Check::kMissedHeartbeatHasAlert,
                 names_of({sample.peer}) + " has none for " + name +
                     ", and has seen no beat since " + to_text(silence.since),
                 now});
}

}  // namespace simulation
