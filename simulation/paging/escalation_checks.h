// Checks that a firing alert is never forgotten.
//
// An alert is *owed* by a peer that works and has it and the settings, unless its sender may have
// resolved it, a person may have answered, snoozed or closed it, a window may cover it, or it is
// quiet and may be outside its service's hours. While it is owed:
//
// 1. Someone gets a message that names it. That is due at once for a new firing, a higher severity,
//    an escalation, the start of the hours, and the end of a window, an answer, a snooze or a mute.
//    A reassignment pages its target. A heartbeat fires within 7 s of its silence.
// 2. Each step's person gets one when the waits of the earlier steps are over, and so does each
//    delayed contact. A step without a person is due when it gets one.
// 3. The fallback gets one when the policy has run out, or at once if that reaches nobody.
// 4. All of them get another in each round.
//
// A quiet alert is owed only the first of these. For any other, only urgent messages count.
//
// A due message is delivered within send_bound() of the time from which the peer can reach the
// provider. Steps are due a round later if the escalation may be continuing an earlier one, has
// been passed on, or if a clock was set. The pauses of a storm add up to 10 s.
//
// A proxy checks each peer that is cut off, so that peer owes all of this too, with two exceptions.
// A heartbeat needs no page of its own once one about another heartbeat has said that the peer is
// cut off. When its links return, the peer gets 5 s more.
//
// Each message that would be late for a peer without faults, with the right time and without those
// pauses, is counted as excused.
#pragma once

#include <optional>

#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"
#include "simulation/paging/ledger.h"
#include "simulation/paging/requests.h"

namespace simulation {

// `hanging` counts the peers whose connections to the provider hang.
[[nodiscard]] inline Duration send_bound(std::size_t peers, std::size_t hanging = 0) {
  return 3s + 1s * peers + 10s * hanging;
}

// Returns the earliest failure.
[[nodiscard]] std::optional<Failure> check_escalations(const SentAlerts& alerts,
                                                       const PagingLedger& ledger,
                                                       Coverage& coverage);

}  // namespace simulation
