#include "simulation/long_run/check/checks.h"

#include <algorithm>

namespace simulation::long_run {
namespace {

constexpr PromiseInfo kPromises[] = {
    {Promise::kUrgentAlertHasARoute, "urgent-alert-has-a-route",
     "An urgent alert that no entry silences pages someone, or is unattended."},
    {Promise::kEscalationGoesOn, "escalation-goes-on",
     "An unanswered alert pauses no longer than its waits, `repeat_after` and a cap allow."},
    {Promise::kEscalationReachesEveryone, "escalation-reaches-everyone",
     "An unanswered alert reaches each contact of whoever is responsible now, and the fallback."},
    {Promise::kRingGoesToTheResponsible, "ring-goes-to-the-responsible",
     "Only the people of the alert's chain and a former holder are rung."},
    {Promise::kStepRingsOnce, "step-rings-once", "A contact is not rung twice within one wait."},
    {Promise::kQuietAlertDoesNotRing, "quiet-alert-does-not-ring",
     "An alert that is not urgent, or that an entry silences, rings nobody."},
    {Promise::kAbsentAreSpared, "absent-are-spared",
     "Someone who is away is not on call, and is rung only if nobody is left in the chain."},
    {Promise::kDutyWasListed, "duty-was-listed",
     "Whoever is rung had that duty in their list beforehand."},
    {Promise::kChangeOfDutyIsTold, "change-of-duty-is-told",
     "Whoever's future duties change is told, and nobody is told without a change."},
    {Promise::kStepRingsAPlace, "step-rings-a-place",
     "Whoever takes a place in step 1 rings at once, and the former person no longer does."},
    {Promise::kAnswerHolds, "answer-holds", "Nobody is rung while the latest answer holds."},
    {Promise::kAcknowledgementEnds, "acknowledgement-ends",
     "An acknowledgement covers only what its person saw, and only for a time."},
    {Promise::kMuteEnds, "mute-ends", "A mute lasts no longer than what caused it."},
    {Promise::kChainBeginsAgain, "chain-begins-again",
     "A return, a rise and the end of a hold ring step 1, and the former holder where due."},
    {Promise::kEndedAlertIsSilent, "ended-alert-is-silent",
     "Nobody is rung after the sender's resolution."},
    {Promise::kNewFiringWaits, "new-firing-waits",
     "A new firing and a new severity give step 1 its full wait."},
    {Promise::kCommandIsForOwnPages, "command-is-for-own-pages",
     "A command answers its author's pages and no others, and does not ring its author."},
    {Promise::kReplyIsTrue, "reply-is-true",
     "After the reply \"Nobody else will be paged\", no other policy goes on."},
    {Promise::kAnswerForOthersIsChosen, "answer-for-others-is-chosen",
     "A colleague answers only the one ringing policy, and `resolve` closes no ringing alert."},
    {Promise::kPersonsPageEscalates, "persons-page-escalates",
     "A person's page says who asks and why, reaches each step and the fallback once, and ends."},
    {Promise::kNothingEndsUnheard, "nothing-ends-unheard",
     "An urgent alert is not closed before someone has been told, or has chosen to close it."},
    {Promise::kAlertKeepsItsIdentity, "alert-keeps-its-identity",
     "Each failure is one alert, also after a change of token. Two senders share none."},
    {Promise::kStaleAlertIsSilent, "stale-alert-is-silent",
     "An alert that its group has dropped, or whose repeats have stopped, stops ringing."},
    {Promise::kEditWaitsForReport, "edit-waits-for-report",
     "An alert that an edit unmutes rings only when its repeating sender reports it again."},
    {Promise::kHeldAlertDoesNotRing, "held-alert-does-not-ring",
     "Maintenance, a service's hours and a policy's delay hold an alert."},
    {Promise::kRefusalMovesOn, "refusal-moves-on",
     "After a refused, lost or capped first message, another contact or person is tried at once."},
    {Promise::kReasonIsTrue, "reason-is-true",
     "The API names only answers and mutes that someone gave, with their real end."},
    {Promise::kUnattendedIsLoud, "unattended-is-loud",
     "`doctor`, the announcements channel and the service's rooms show an unattended alert."},
    {Promise::kQuietAlertRaisesNoAlarm, "quiet-alert-raises-no-alarm",
     "`muster_alerts_unattended` counts no quiet alert."},
    {Promise::kRenameLosesNothing, "rename-loses-nothing",
     "A rename ends no override, and its preview shows no effect."},
    {Promise::kPreviewIsTrue, "preview-is-true",
     "The preview of a change names the alerts that then go elsewhere, and where they go."},
    {Promise::kHistoryIsTrue, "history-is-true",
     "The histories name exactly the pages' messages that providers received."},
    {Promise::kInsightsAreTrue, "insights-are-true",
     "Insights agrees with a count of those messages' pages."},
    {Promise::kSelfAlertHasACause, "self-alert-has-a-cause",
     "Muster raises no alert about itself without a cause, and rings only if pages can be lost."},
};

}  // namespace

std::span<const PromiseInfo> promises() { return kPromises; }

std::string_view code_of(Promise promise) {
  return std::ranges::find(kPromises, promise, &PromiseInfo::promise)->code;
}

std::optional<Promise> promise_with_code(std::string_view code) {
  const auto found = std::ranges::find(kPromises, code, &PromiseInfo::code);
  return found == std::end(kPromises) ? std::nullopt : std::optional(found->promise);
}

}  // namespace simulation::long_run
