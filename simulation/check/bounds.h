// The intervals, deadlines and size limits by which a run is checked.
#pragma once

#include <cstdint>

#include "gossip/swim/membership.h"
#include "simulation/core/virtual_time.h"
#include "simulation/plan/options.h"

namespace simulation {

inline constexpr Duration kCheckEvery = 100s;  // A checker at one node while the run goes on.
inline constexpr Duration kPurgeWithin = 15s;  // After a move: 256 rows each quarter of a second.
inline constexpr Duration kPoll = 100ms;       // For convergence.
// From equal stores to quiet ones: acknowledgements; and a link that was silent when all was healed
// is missed when its peer is probed over it, whose turn comes every second period, and 4 s later,
// takes 2 s to be dialled again, and the new one is talked over. A slow peer's periods are longer.
inline constexpr Duration kSettle = 25s;
inline constexpr Duration kProbedEvery = 2 * gossip::Membership::kPeriod;  // Times the other peers.
inline constexpr Duration kQuiet = 10s;  // Watched for stores that still change.
// After the quiet every link was probed. Where a remainder stays broken, a peer may be doubted on
// its word at any time; refuting takes a round of news or two.
inline constexpr Duration kStatusCorrectWithin = 10s;
inline constexpr Duration kRemovalNoticedWithin =
    30s;  // A peer that was away is linked within ten.
// Where dots were minted twice: two comparisons, a minute apart at most, and two new runs.
inline constexpr Duration kSlowConvergeMax = 5min;
inline constexpr Duration kOperatorStepsMax =
    2min;  // For the last orders to be carried out after healing.
inline constexpr Duration kInspectionTime = 6s;
// Slack pins 20 messages a minute; where 200 channels have their first board only now, ten minutes.
inline constexpr Duration kBoardsMax = 30min;
inline constexpr Duration kBoardsPoll = 5s;
inline constexpr Duration kBoardsIdleTime =
    1min;                                     // Longer than anybody waits for an answer of Slack's.
inline constexpr Duration kTrafficMax = 60s;  // For the last commands to be answered after healing.
// A link's end and second: where there are two peers, 1.25 probes and as many answers, sealed.
inline constexpr std::uint64_t kQuietBytesMax = 150;
inline constexpr std::uint64_t kQueueMax = 8'192;  // Of events: far above what a second brings.
inline constexpr std::uint64_t kBytesFixed = 256 << 10;
inline constexpr std::uint64_t kBytesPerChange = 24
                                                 << 10;  // Stored: document, log, records, marks.

// With tiny offers on slow links, a scan of a few thousand log rows takes more than a minute.
[[nodiscard]] inline bool scans_slowly(const Options& options) {
  constexpr Duration kDelayPerRowMax = 4ms;
  return options.delay_mean > kDelayPerRowMax * static_cast<Duration::rep>(options.offer_rows);
}

}  // namespace simulation
