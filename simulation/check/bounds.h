// The intervals, deadlines and size limits by which a run is checked.
#pragma once

#include <algorithm>
#include <cstdint>

#include "gossip/swim/membership.h"
#include "simulation/core/virtual_time.h"
#include "simulation/plan/options.h"

namespace simulation {

inline constexpr Duration kCheckEvery = 100s;  // Between checks of a random node.
// After the cutoff moves. A node erases 256 rows every 250 ms.
inline constexpr Duration kPurgeWithin = 15s;
inline constexpr Duration kPoll = 100ms;  // While waiting for convergence.
// The time from equal stores to idle stores. It covers the last acknowledgements, and a link that
// was dead at healing. That link is noticed 4 s after its next probe, which is due every second
// period. Redialling takes 2 s, and the peers then synchronize over the new link. A slow peer has
// longer periods.
inline constexpr Duration kSettle = 25s;
inline constexpr Duration kProbedEvery = 2 * gossip::Membership::kPeriod;  // For each other peer.
inline constexpr Duration kQuiet = 10s;  // Stores must not change for this long.
// After the quiet period every link has been probed. If a minority stays broken, it can make a peer
// suspected at any time. Refuting that takes one or two rounds of membership updates.
inline constexpr Duration kStatusCorrectWithin = 10s;
// A node that has replaced its Replica is redialled within 2 s, and its peers then scan its log.
inline constexpr Duration kRelinkedWithin = 5s;
// A peer that was offline is linked within 10 s.
inline constexpr Duration kRemovalNoticedWithin = 30s;
// Covers these in sequence, with a margin: 6 s to notice the links of a dead host, 2 s to redial,
// and 30 s to abandon a stalled scan.
inline constexpr Duration kConvergeMax = 60s;
// Beyond kConvergeMax, a slow scan must advance this often. It covers a delayed offer.
inline constexpr Duration kScanStallMax = 10s;
// Covers the repair of reused dots: two anti-entropy checks, at most a minute apart, and two new
// epochs.
inline constexpr Duration kSlowConvergeMax = 5min;
// For the last operator steps to complete after healing.
inline constexpr Duration kOperatorStepsMax = 2min;
inline constexpr Duration kInspectionTime = 6s;
// Slack pins 20 messages a minute, so the first boards of 200 channels take ten minutes.
inline constexpr Duration kBoardsMax = 30min;
inline constexpr Duration kBoardsPoll = 5s;
inline constexpr Duration kBoardsIdleTime = 1min;  // Longer than any timeout for a call to Slack.
inline constexpr Duration kTrafficMax = 60s;  // For the last commands to be answered after healing.
// Per second and end of a link. Two peers send 1.25 encrypted probes and as many replies.
inline constexpr std::uint64_t kQuietBytesMax = 150;
// On links with this mean delay, the rate may be higher for kQuiet, but not for kQuietAveragedOver.
inline constexpr Duration kSlowLink = 20ms;
inline constexpr Duration kQuietAveragedOver = 1min;
inline constexpr std::uint64_t kQueueMax = 8'192;  // Events. Far more than arrive in a second.
inline constexpr std::uint64_t kBytesFixed = 256 << 10;
// The stored document, log row, records and idempotency marker.
inline constexpr std::uint64_t kBytesPerChange = 24 << 10;

// The fixed latency beyond that of generated plans, which the constants above already cover.
[[nodiscard]] inline Duration added_latency(const Options& options) {
  return std::max(options.delay_min - kDrawnDelayMinMax, 0us);
}

// Whether probes often have no answer after half a period. Other peers then repeat them, and
// suspect the target until it refutes that. No generated plan has such links.
[[nodiscard]] inline bool probes_are_late(const Options& options) {
  return slow_round_trip(options) >= gossip::Membership::kPeriod / 2;
}

// With tiny offers on slow links, a scan of a few thousand log rows takes more than a minute.
[[nodiscard]] inline bool scans_slowly(const Options& options) {
  constexpr Duration kDelayPerRowMax = 4ms;
  return options.delay_mean + added_latency(options) >
         kDelayPerRowMax * static_cast<Duration::rep>(options.offer_rows);
}

}  // namespace simulation
