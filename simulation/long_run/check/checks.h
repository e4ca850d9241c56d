// The promises that a long run checks, and the record of those that were broken. The numbers are
// those of the rules in docs/reference/alert-life.md.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "simulation/core/virtual_time.h"

namespace simulation::long_run {

enum class Promise {
  // 1. One chain.
  kUrgentAlertHasARoute,
  kEscalationGoesOn,
  kEscalationReachesEveryone,
  kRingGoesToTheResponsible,
  kStepRingsOnce,
  kQuietAlertDoesNotRing,
  // 2 and 3. Who is on call.
  kAbsentAreSpared,
  kDutyWasListed,
  kChangeOfDutyIsTold,
  kStepRingsAPlace,
  // 4 to 7. Holds and returns.
  kAnswerHolds,
  kAcknowledgementEnds,
  kMuteEnds,
  kChainBeginsAgain,
  kEndedAlertIsSilent,
  kNewFiringWaits,
  // 8 to 10. Commands.
  kCommandIsForOwnPages,
  kReplyIsTrue,
  kAnswerForOthersIsChosen,
  kPersonsPageEscalates,
  // Senders, settings and failed contacts.
  kNothingEndsUnheard,
  kAlertKeepsItsIdentity,
  kStaleAlertIsSilent,
  kEditWaitsForReport,
  kHeldAlertDoesNotRing,
  kRefusalMovesOn,
  // What Muster says.
  kReasonIsTrue,
  kUnattendedIsLoud,
  kQuietAlertRaisesNoAlarm,
  kRenameLosesNothing,
  kPreviewIsTrue,
  kHistoryIsTrue,
  kInsightsAreTrue,
  kSelfAlertHasACause,
};

struct PromiseInfo {
  Promise promise;
  std::string_view code;  // For the command line and reports.
  std::string_view text;
};

// In the order of the enumerators.
[[nodiscard]] std::span<const PromiseInfo> promises();
[[nodiscard]] std::string_view code_of(Promise promise);
[[nodiscard]] std::optional<Promise> promise_with_code(std::string_view code);

struct Breach {
  Promise promise;
  Time at{0};
  std::string problem;  // Empty if it concerns none.
  std::string text;     // One or two sentences.

  bool operator==(const Breach&) const = default;
};

}  // namespace simulation::long_run
