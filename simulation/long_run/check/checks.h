// The promises that a long run checks, and the record of those that were broken.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "simulation/core/virtual_time.h"

namespace simulation::long_run {

enum class Promise {
  // No silence without a reason, an owner and an end.
  kUrgentAlertHasARoute,
  kAcknowledgementEnds,
  kMuteEnds,
  kNothingEndsUnheard,
  kAlertKeepsItsIdentity,
  kEscalationGoesOn,
  kEscalationReachesEveryone,
  kRefusalMovesOn,
  kPersonsPageEscalates,
  kUnattendedIsLoud,
  kRenameLosesNothing,
  kPreviewIsTrue,
  kReasonIsTrue,
  // No needless ring.
  kEndedAlertIsSilent,
  kStaleAlertIsSilent,
  kQuietAlertDoesNotRing,
  kEditWaitsForReport,
  kQuietAlertRaisesNoAlarm,
  kHeldAlertDoesNotRing,
  kAnswerHolds,
  kReplyIsTrue,
  kAnswerOutlastsFlap,
  kStepRingsOnce,
  kRingGoesToTheResponsible,
  kAbsentAreSpared,
  // Every page can say why it came.
  kHistoryIsTrue,
  kInsightsAreTrue,
  kSelfAlertHasACause,
  kDutyWasListed,
  kChangeOfDutyIsTold,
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
