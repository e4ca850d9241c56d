// Probes one member per period, and accuses it if it does not answer.
//
// A linked target has half a period to answer directly. Then up to kProxies other members probe
// it too (gossip/swim/probe_relay.h). A target without a link is probed only through proxies.
// The period is longer for a distant target.
//
// The prober also keeps Lifeguard's local health score. Missing replies, stalls and suspicions of
// this node suggest a local problem. They raise the score, which lengthens periods and timeouts.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "gossip/protocol/member.h"
#include "gossip/swim/disseminator.h"
#include "gossip/swim/member_table.h"
#include "gossip/swim/probe_order.h"
#include "gossip/swim/round_trips.h"
#include "gossip/swim/suspicion_tracker.h"

namespace gossip {

class Prober {
 public:
  static constexpr std::size_t kProxies = 3;  // k in SWIM and Lifeguard.
  static constexpr int kHealthScoreMax = 7;   // As in Lifeguard. Periods are then 8 times as long.
  static constexpr int kDistantPeriodsMax = 4;  // Limits how long a slow link hides a crash.

  Prober(const MemberTable& table, Disseminator& disseminator, SuspicionTracker& suspicions,
         ProbeOrder& order, crdt::Rng& rng, std::chrono::milliseconds period)
      : table_(table),
        disseminator_(disseminator),
        suspicions_(suspicions),
        order_(order),
        rng_(rng),
        period_(period) {}

  // Schedules the first probe at a random time within a period, so that members do not align.
  void start(crdt::Instant now);
  void remove(MemberId id);

  void on_link_down(crdt::Instant now, MemberId id);
  void on_ack(MemberId from, std::uint32_t number);
  void on_nack(crdt::Instant now, std::uint32_t number);

  // Asks the proxies, or fails the current probe, if that is due.
  void check_timeouts(crdt::Instant now);
  void probe_if_due(crdt::Instant now);
  void postpone(crdt::SteadyClock::duration delay);
  [[nodiscard]] crdt::Instant wake_at() const;

  // A positive `change` means worse health.
  void adjust_health(int change);
  // Lengthens `time` according to the health score.
  [[nodiscard]] std::chrono::milliseconds scaled(std::chrono::milliseconds time) const {
    return time * (health_score_ + 1);
  }
  // The time for one probe of `target`: the usual period, or three round trips if that is longer.
  [[nodiscard]] std::chrono::milliseconds period_for(MemberId target) const;
  // Sends a probe over the link with `target`.
  void send_probe(crdt::Instant now, MemberId target, std::uint32_t number);
  [[nodiscard]] RoundTrips& round_trips() { return round_trips_; }
  [[nodiscard]] const RoundTrips& round_trips() const { return round_trips_; }
  // Relayed probes draw from the same sequence, so that a kAck matches at most one probe.
  [[nodiscard]] std::uint32_t next_number() { return next_number_++; }

 private:
  struct Probe {
    MemberId target;
    std::uint32_t number = 0;
    crdt::Instant direct_deadline;  // When the proxies are asked.
    crdt::Instant deadline;
    bool direct = false;  // The target was linked, so it can answer by itself.
    bool proxies_asked = false;
    std::size_t proxies = 0;
    std::size_t nacks = 0;
  };

  void begin_probe(crdt::Instant now);
  void ask_proxies(crdt::Instant now);
  void fail_probe(crdt::Instant now);

  const MemberTable& table_;
  Disseminator& disseminator_;
  SuspicionTracker& suspicions_;
  ProbeOrder& order_;
  crdt::Rng& rng_;
  std::chrono::milliseconds period_;
  int health_score_ = 0;  // 0 is healthy.
  std::uint32_t next_number_ = 1;
  std::optional<Probe> probe_;
  crdt::Instant next_probe_at_{};
  RoundTrips round_trips_;
};

}  // namespace gossip
