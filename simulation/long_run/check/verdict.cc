#include "simulation/long_run/check/verdict.h"

#include <algorithm>
#include <array>

namespace simulation::long_run {
namespace {

using enum Promise;

// Each says why an alert does not escalate at all.
constexpr std::array kCausesOfSilence{kUrgentAlertHasARoute, kAcknowledgementEnds, kMuteEnds,
                                      kNothingEndsUnheard, kAlertKeepsItsIdentity};
// These can be broken just because Muster has two alerts or pages for one failure.
constexpr std::array kEffectsOfConfusion{
    kMuteEnds,           kEscalationGoesOn,        kReasonIsTrue,
    kEndedAlertIsSilent, kHeldAlertDoesNotRing,    kAnswerHolds,
    kStepRingsOnce,      kRingGoesToTheResponsible};

}  // namespace

void Verdict::add(Breach breach) {
  const auto found = ledger_.known.alerts.find(breach.problem);
  const AlertFacts* alert = found == ledger_.known.alerts.end() ? nullptr : &found->second;
  std::set<Promise>& broken =
      broken_[{breach.problem, alert == nullptr ? 0 : alert->version.series}];
  const bool is_explained =
      std::ranges::any_of(kCausesOfSilence, [&](Promise cause) { return broken.contains(cause); });
  if (is_explained && breach.promise == kEscalationReachesEveryone) return;
  if (alert != nullptr && std::ranges::contains(kEffectsOfConfusion, breach.promise))
    breach.promise = alert->first_suspect.value_or(breach.promise);
  if (broken.insert(breach.promise).second) breaches_.push_back(std::move(breach));
}

}  // namespace simulation::long_run
