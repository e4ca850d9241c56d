// Checks when heartbeats raise alerts. An alert counts once it is on a page.
//
// 1. A peer that works has an alert for each heartbeat of which it has seen no beat for too long.
//    It may know only that another peer has raised the alert, if that peer really has.
// 2. Without faults, no peer has an alert for a heartbeat whose beats keep being accepted.
#pragma once

#include <map>
#include <set>
#include <string>

#include "simulation/paging/checks.h"

namespace simulation {

class HeartbeatChecks {
 public:
  HeartbeatChecks(const Scheduler& scheduler, Coverage& coverage, Verdict& verdict)
      : scheduler_(scheduler), coverage_(coverage), verdict_(verdict) {}

  // A peer has accepted a beat that was sent at `sent`.
  void accepted(const std::string& name, Time sent);
  // Call these every second, in this order. `spread` is that of the peers' clocks.
  void sample_cluster(bool fault_free, Duration spread);
  void sample(const PeerSample& sample);

 private:
  // Accepted beats without a gap that a peer could take for silence.
  struct Streak {
    Time first{};
    Time last{};
  };
  // The time since one peer last saw a beat.
  struct Silence {
    std::string beat;
    Time since{};
    std::optional<Time> alert_seen_at{};  // The last time that it had an alert for this silence.
    bool counted = false;                 // It is a case in the Coverage.
  };

  void check_raised(const PeerSample& sample, const std::string& name, bool firing);
  [[nodiscard]] bool keeps_arriving(const std::string& name) const;

  const Scheduler& scheduler_;
  Coverage& coverage_;
  Verdict& verdict_;
  std::map<std::string, Streak> streaks_;
  std::map<std::pair<NodeIndex, std::string>, Silence> silences_;
  std::map<std::string, Time> fired_at_;  // When any peer last had an alert.
  std::set<std::string> alerts_;          // All that any peer has had.
  Time troubled_at_{};
  Duration gap_max_{};  // Between two beats of a streak.
};

}  // namespace simulation
