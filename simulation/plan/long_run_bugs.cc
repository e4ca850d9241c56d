#include <array>

#include "simulation/plan/injected_bugs.h"

namespace simulation {

std::span<const InjectedBug> long_run_bugs() {
  using crdt::Bug;
  static constexpr std::array kAll{
      InjectedBug{Bug::kAcknowledgementNeverEnds, "acknowledgement-never-ends", "slack",
                  "an acknowledgement without a policy's timeout holds for ever", "--days"},
      InjectedBug{Bug::kNewFailureIsRepeat, "new-failure-is-repeat", "slack",
                  "a new failure without a resolution before it counts as a repeat", "--days"},
      InjectedBug{Bug::kSummaryCoversAll, "summary-covers-all", "slack",
                  "anyone answers or closes all alerts of a storm's summary", "--days"},
      InjectedBug{Bug::kFlapEndsAcknowledgement, "flap-ends-acknowledgement", "slack",
                  "each firing of a flapping alert needs its own acknowledgement", "--days"},
      InjectedBug{Bug::kEscalationForgetsPeople, "escalation-forgets-people", "slack",
                  "an escalation keeps only the number of its step", "--days"},
      InjectedBug{Bug::kUnheardAlertClosed, "unheard-alert-closed", "slack",
                  "close_after closes an alert of which nobody has heard", "--days"},
      InjectedBug{Bug::kHighestSeverityStays, "highest-severity-stays", "slack",
                  "a key stays urgent after its severity has fallen", "--days"},
      InjectedBug{Bug::kEventStaysAnswered, "event-stays-answered", "slack",
                  "an acknowledgement covers an event that follows hours without one", "--days"},
      InjectedBug{Bug::kSingleReportGoesStale, "single-report-goes-stale", "slack",
                  "an alert that is reported only once is silent after its answer", "--days"},
      InjectedBug{Bug::kLastStepWaits, "last-step-waits", "slack",
                  "the fallback waits for a person who cannot be reached", "--days"},
      InjectedBug{Bug::kEditWakesMuted, "edit-wakes-muted", "slack",
                  "an edit pages for a muted alert before its sender repeats it", "--days"},
      InjectedBug{Bug::kRoundKeepsFirstRoute, "round-keeps-first-route", "slack",
                  "every round takes the route of the hour at which the alert began", "--days"},
      InjectedBug{Bug::kPersonsPageHasNoFallback, "persons-page-has-no-fallback", "slack",
                  "a person's page of a service ends with the service's policy", "--days"},
      InjectedBug{Bug::kAbsenceIgnored, "absence-ignored", "slack",
                  "a step pages someone who is away, although a colleague is there", "--days"},
      InjectedBug{Bug::kAbsenceSilences, "absence-silences", "slack",
                  "a step skips someone who is away, although nobody else can be paged", "--days"},
      InjectedBug{Bug::kBackupIsNoDuty, "backup-is-no-duty", "slack",
                  "a person's duties leave out being the backup", "--days"},
      InjectedBug{Bug::kRestartIsOutage, "restart-is-outage", "slack",
                  "a peer that restarts reports the time for which it ran as an outage", "--days"},
      InjectedBug{Bug::kQuietAlertRaisesAlarm, "quiet-alert-raises-alarm", "slack",
                  "the metric of unattended alerts counts quiet ones", "--days"},
      InjectedBug{Bug::kPreviewMissesEdits, "preview-misses-edits", "slack",
                  "the preview ignores edits of services and rules", "--days"},
      InjectedBug{Bug::kHistoryMissesLaterSteps, "history-misses-later-steps", "slack",
                  "a history has only the messages of a page's first step", "--days"},
      InjectedBug{Bug::kInsightsCountMessages, "insights-count-messages", "slack",
                  "Insights counts each message as a page", "--days"},
      InjectedBug{Bug::kRefusalWaits, "refusal-waits", "slack",
                  "a contact keeps its delay after the earlier ones have failed", "--days"},
      InjectedBug{Bug::kReplyHidesOtherPolicies, "reply-hides-other-policies", "slack",
                  "the reply to an answer does not say that another policy goes on", "--days"},
      InjectedBug{Bug::kSenderNeverStops, "sender-never-stops", "slack",
                  "an alert rings on after its sender has stopped reporting it", "--days"},
      InjectedBug{Bug::kMoveRingsAgain, "move-rings-again", "slack",
                  "an alert that moves to an incident repeats its step's messages", "--days"},
      InjectedBug{Bug::kOnlyCriticalFallsBack, "only-critical-falls-back", "slack",
                  "an alert without a route pages only at the first severity", "--days"},
      InjectedBug{Bug::kUnattendedIsQuiet, "unattended-is-quiet", "slack",
                  "channels and rooms are not told of an unattended alert", "--days"},
      InjectedBug{Bug::kFirstOfGroupWaits, "first-of-group-waits", "slack",
                  "the first alert of a group waits too", "--days"},
      InjectedBug{Bug::kRouteIgnoresHours, "route-ignores-hours", "slack",
                  "a route takes alerts outside its hours", "--days"},
      InjectedBug{Bug::kSendersShareAlerts, "senders-share-alerts", "slack",
                  "two senders that use the same key share an alert", "--days"}};
  return kAll;
}

}  // namespace simulation
