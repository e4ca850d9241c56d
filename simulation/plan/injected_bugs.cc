#include "simulation/plan/injected_bugs.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <string>

namespace simulation {
namespace {

using crdt::Bug;

constexpr std::array kBugs{
    // crdt/
    InjectedBug{Bug::kDeltaPastGap, "delta-past-gap", "crdt",
                "a delta is applied although its predecessor is missing, so two states share one "
                "version vector"},
    InjectedBug{Bug::kFragmentWithoutAsker, "fragment-without-asker", "crdt",
                "a fragment is merged into a state that does not cover the vector of its request",
                "protocol violations"},
    InjectedBug{Bug::kIntervalFromAsker, "interval-from-asker", "crdt",
                "a fragment's interval starts at the vector of its request, although more changes "
                "have arrived since"},
    InjectedBug{Bug::kAkka22648,
                "akka-22648",
                "crdt",
                "Akka #22648: a group of deltas does not remove what was added and removed within "
                "it, so deltas and states merge differently",
                "",
                {.minutes = 10}},
    InjectedBug{Bug::kRiakDt82, "riak-dt-82", "crdt",
                "riak_dt #82: a field on both sides of a merge is kept, although each side removed "
                "what the other still held"},
    InjectedBug{Bug::kRiakDt90, "riak-dt-90", "crdt",
                "riak_dt #90: a merge identifies fields by their dot, so it confuses the fields "
                "that one event wrote"},
    InjectedBug{
        Bug::kCrSqlite299, "cr-sqlite-299", "crdt",
        "cr-sqlite #299: documents are versioned as a whole but merged cell by cell, so the "
        "result depends on the order of arrival"},
    InjectedBug{Bug::kOnlyWinnerKilled, "only-winner-killed", "crdt",
                "a write to a register replaces the visible value but not its siblings, as in "
                "Riak's sibling explosion"},
    InjectedBug{Bug::kOwnPastLeftOut, "own-past-left-out", "crdt",
                "a compressed delta omits its writer's previous event, so its interval starts at "
                "the first event"},
    InjectedBug{Bug::kDeadLeafRevived,
                "dead-leaf-revived",
                "crdt",
                "an interval restores a leaf that the receiver has deleted",
                "",
                {.minutes = 10}},
    InjectedBug{Bug::kTurso8129, "turso-8129", "crdt",
                "Turso #8129: after a store is restored from a backup, other peers' cursors stay "
                "past the end of its log and skip its next writes",
                "rollbacks"},
    InjectedBug{Bug::kUnknownRunTrusted, "unknown-run-trusted", "crdt",
                "a cursor is accepted although this store never had its replica epoch"},
    InjectedBug{Bug::kMarkerSweptEarly, "mark-swept-early", "crdt",
                "idempotency markers expire after 30 seconds, before Slack's last retry"},
    InjectedBug{Bug::kRevocationPurged, "revocation-purged", "crdt",
                "a revocation leaves no tombstone, so a concurrent grant wins"},
    InjectedBug{Bug::kNameKeepsVersion, "name-keeps-version", "crdt",
                "a name that reuses a slot is not sent to links that know the previous name"},
    // gossip/
    InjectedBug{
        Bug::kChitchat121, "chitchat-121", "gossip",
        "chitchat #121: the cursor advances while documents of the offer are still missing"},
    InjectedBug{Bug::kCursorOverGap, "cursor-over-gap", "gossip",
                "a push advances the cursor past earlier rows that never arrived"},
    InjectedBug{Bug::kCursorBeforeTail, "cursor-before-tail", "gossip",
                "a scan sets the cursor before it reaches the end of the log, and misses rows that "
                "moved meanwhile"},
    InjectedBug{Bug::kCursorOfAnotherRun, "cursor-of-another-run", "gossip",
                "a log position of one replica epoch is kept for the next epoch"},
    InjectedBug{Bug::kSourceOnTrust, "source-on-trust", "gossip",
                "rows that came directly from a known third peer count as covered, whatever their "
                "position"},
    InjectedBug{Bug::kGapForgotten, "gap-forgotten", "gossip",
                "a push that arrives out of order is dropped and never requested again"},
    InjectedBug{
        Bug::kParkedVouchedFor, "parked-vouched-for", "gossip",
        "an offer completes and the cursor advances while an out-of-order push is still buffered"},
    InjectedBug{Bug::kStaleRowLeftOut, "stale-row-left-out", "gossip",
                "a row is omitted because a later row names its document, although the later row "
                "came from a peer and is not offered by name"},
    InjectedBug{Bug::kAckBeforeDurable, "ack-before-durable", "gossip",
                "a push is acknowledged on arrival, even if it cannot be applied"},
    InjectedBug{Bug::kRemovedReturns,
                "removed-returns",
                "gossip",
                "a node's newest roster entry overrides its removal, so a peer that missed the "
                "removal restores the node",
                "",
                {.minutes = 4, .members = 3}},
    InjectedBug{Bug::kRemovedLinkKept, "removed-link-kept", "gossip",
                "a removed node is no longer dialled, but its existing links stay open"},
    InjectedBug{
        Bug::kSharedTokenUnflagged, "shared-token-unflagged", "gossip",
        "two nodes that joined with one token during a partition both stay, and no operator "
        "is warned"},
    InjectedBug{Bug::kInvitationsForgotten, "invitations-forgotten", "gossip",
                "invitations are not loaded at startup, so a task-number suffix is reserved twice"},
    InjectedBug{Bug::kDeadPeerAwaited, "dead-peer-awaited", "gossip",
                "no peer takes ownership while any peer is dead, so boards stop updating"},
    InjectedBug{Bug::kDrainUndone, "drain-undone", "gossip",
                "a peer marks itself active whenever it is not, which ends a drain at once"},
    InjectedBug{Bug::kRemovedNotTold, "removed-not-told", "gossip",
                "the handshake refuses a removed key, so a node that was offline never learns of "
                "its removal and keeps serving"},
    InjectedBug{
        Bug::kHeldOnFaith, "held-on-faith", "gossip",
        "every connected peer counts toward a write concern, whether or not it has the change"},
    // slack/
    InjectedBug{
        Bug::kRankFromLocalClock, "rank-from-local-clock", "slack",
        "a write's last-writer-wins timestamp comes from the peer's clock instead of Slack's"},
    InjectedBug{Bug::kCoreMissing, "core-missing", "slack",
                "a task that is added during a partition lacks its existence marker"},
    InjectedBug{
        Bug::kEchoShown, "echo-shown", "slack",
        "a late retry with a new signature overrides a change that saw the original request"},
    InjectedBug{Bug::kLateRequestWins, "late-request-wins", "slack",
                "a delayed request overwrites a newer one"},
    InjectedBug{Bug::kGuessInsteadOfAsking, "guess-instead-of-asking", "slack",
                "if two tasks have the same number, the first is changed without asking the user"},
    InjectedBug{Bug::kLetterOfNobody, "letter-of-nobody", "slack",
                "tasks that are added on both sides of a partition get the same suffix"},
    InjectedBug{
        Bug::kTaskIdFromPeer, "task-id-from-peer", "slack",
        "a task's id depends on the peer that creates it, so a retry creates a second task"},
    InjectedBug{Bug::kNamedBySignature, "named-by-signature", "slack",
                "a request is identified by its signature, so a retry with a new signature is "
                "applied again"},
    InjectedBug{Bug::kConflictStays, "conflict-stays", "slack",
                "setting a field to its visible value does not resolve its conflict"},
    InjectedBug{Bug::kOldButtonObeyed, "old-button-obeyed", "slack",
                "a button overwrites a status that was set after the board was rendered"},
    InjectedBug{Bug::kSplitMarkStays, "split-mark-stays", "slack",
                "a board's hash omits the partition warning, so the warning stays after healing"},
    InjectedBug{
        Bug::kBudgetPilesUp, "budget-piles-up", "slack",
        "unused rate budget accumulates without limit, so calls burst after a quiet period"},
    InjectedBug{
        Bug::kTimedOutWriteForgotten,
        "timed-out-write-forgotten",
        "slack",
        "a profile write that times out is treated as failed, so its effect is mistaken for a "
        "change by the user",
        "",
        {.minutes = 5, .personas = 4}},
    InjectedBug{
        Bug::kPictureNotRewritten,
        "picture-not-rewritten",
        "slack",
        "reusing a stored picture does not write its bytes again, so a concurrent deletion on "
        "another peer destroys it",
        "",
        {.minutes = 5, .personas = 4}},
    InjectedBug{
        Bug::kLateRecordsNotFolded,
        "late-records-not-folded",
        "slack",
        "read models process an incident only when its document changes, and miss events that "
        "replicate later",
        "",
        {.models = 3}},
    InjectedBug{Bug::kRestartSkipsLog,
                "restart-skips-log",
                "slack",
                "after a restart, read models resume at the end of the log and miss the changes "
                "that they had not yet processed",
                "",
                {.models = 3}},
    InjectedBug{Bug::kOpeningOverwritesEdits,
                "opening-overwrites-edits",
                "slack",
                "an alert opens its incident like any new request, so a repeated delivery on "
                "another peer overrides people's changes",
                "",
                {.alerts = 3}},
    InjectedBug{
        Bug::kEarlyResolutionDropped,
        "early-resolution-dropped",
        "slack",
        "a resolution is acknowledged and dropped if its alert has not reached the peer yet",
        "",
        {.alerts = 3}},
    InjectedBug{Bug::kUnseenAlertSwallowed,
                "unseen-alert-swallowed",
                "slack",
                "a resolved incident accounts for every alert that began before its resolution",
                "",
                {.alerts = 3}},
    InjectedBug{Bug::kSeverityNotRaised,
                "severity-not-raised",
                "slack",
                "incidents that are merged after a partition can keep the lower severity",
                "",
                {.alerts = 3}},
    InjectedBug{Bug::kRemovedTaskGrantsAccess,
                "removed-task-grants-access",
                "slack",
                "the assignee of a removed task can still read a private incident",
                "",
                {.alerts = 3}},
    InjectedBug{Bug::kMembersNotReconciled,
                "members-not-reconciled",
                "slack",
                "a private channel's members are read only once, so a missed event has no remedy",
                "",
                {.alerts = 3}},
    InjectedBug{Bug::kEditRestoresAccess,
                "edit-restores-access",
                "slack",
                "of two concurrent changes of a person or a team, only the later one counts",
                "",
                {.alerts = 3}},
    InjectedBug{Bug::kCredentialOutlivesPerson,
                "credential-outlives-person",
                "slack",
                "sessions and invitations work again when a person's entry returns",
                "",
                {.alerts = 3}},
    InjectedBug{Bug::kFailedPageCountsAsSent,
                "failed-page-counts-as-sent",
                "slack",
                "a message that one peer could not send is tried by no other",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kPageSentAfterAcknowledgement,
                "page-sent-after-acknowledgement",
                "slack",
                "a message that was waiting is sent although its page has been acknowledged",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kStandbySendsAtOnce,
                "standby-sends-at-once",
                "slack",
                "every peer sends a page without waiting for the responsible one",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kMaintenanceHoldsFirstStepOnly,
                "maintenance-holds-first-step-only",
                "slack",
                "a page that has begun goes on during a maintenance window",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kHeldPageNeverReleased,
                "held-page-never-released",
                "slack",
                "an alert that still fires after a maintenance window pages nobody",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kRepeatLostToResolution,
                "repeat-lost-to-resolution",
                "slack",
                "a trigger is lost if the other side of a partition resolved its key earlier",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kHeartbeatAlertsOnce,
                "heartbeat-alerts-once",
                "slack",
                "a heartbeat that stops for the second time raises no alert",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kResolvedAlertStaysClosed,
                "resolved-alert-stays-closed",
                "slack",
                "an alert that is reported again after a person resolved it never pages",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kUnansweredPageIsFinal,
                "unanswered-page-is-final",
                "slack",
                "an unanswered alert pages neither the fallback nor its policy again",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kAnswerCoversLaterAlerts,
                "answer-covers-later-alerts",
                "slack",
                "an answer also covers the alerts that join its incident later",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kAnswerCoversHigherSeverity,
                "answer-covers-higher-severity",
                "slack",
                "an answer still covers an alert whose severity has risen",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kGapIsFinal,
                "gap-is-final",
                "slack",
                "an alert that fired in a gap of a schedule does not page the next shift",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kQuietPageIgnoresHours,
                "quiet-page-ignores-hours",
                "slack",
                "an alert that is not urgent pages outside its service's hours",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kQuietPageRings,
                "quiet-page-rings",
                "slack",
                "a quiet page also goes to the contacts for urgent pages",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kQuietPageEscalates,
                "quiet-page-escalates",
                "slack",
                "a quiet page that has reached someone goes on to the next step",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kSnoozeNeverEnds,
                "snooze-never-ends",
                "slack",
                "a snoozed alert never pages again",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kSnoozeCoversHigherSeverity,
                "snooze-covers-higher-severity",
                "slack",
                "a snooze still covers an alert whose severity has risen",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kSnoozeEndsWithFlap,
                "snooze-ends-with-flap",
                "slack",
                "a snoozed alert pages when it resolves and fires again",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kHandoverIsFinal,
                "handover-is-final",
                "slack",
                "an alert that was passed on pages nobody after that page has run out",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kRenameNotFollowed,
                "rename-not-followed",
                "slack",
                "what is stored under an entry's former name no longer counts",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kStormDropsAlerts,
                "storm-drops-alerts",
                "slack",
                "alerts beyond a full timeline or a storm's summary page nobody",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kNoTakeover,
                "no-takeover",
                "slack",
                "no other peer sends a page while the responsible one is silent",
                "",
                {.pages = 4}},
    InjectedBug{Bug::kRetryReachesNextIncident,
                "retry-reaches-next-incident",
                "slack",
                "a request that is delivered again also changes the channel's next incident",
                "",
                {.incidents = 2}},
    InjectedBug{Bug::kUndoMovesResolution,
                "undo-moves-resolution",
                "slack",
                "undoing a reopening resolves the incident at the time of the undo",
                "",
                {.incidents = 2}},
    InjectedBug{Bug::kPostmortemVersionDropped,
                "postmortem-version-dropped",
                "slack",
                "adding to a section with several versions keeps only the latest of them",
                "",
                {.incidents = 2}},
    InjectedBug{Bug::kWithdrawalLeavesNoTrace,
                "withdrawal-leaves-no-trace",
                "slack",
                "withdrawing a public update removes it, so a retry or the copy brings it back",
                "",
                {.status_updates = 30}},
    InjectedBug{Bug::kCopyTrustsManifest,
                "copy-trusts-manifest",
                "slack",
                "the status page's copy is not compared with the bucket, so a late upload stays",
                "",
                {.status_updates = 30}},
    // node/
    InjectedBug{Bug::kIdPerStore, "id-per-store", "node",
                "Riak kv679: a replica id belongs to a store instead of a process, so dots are "
                "reused after a rollback or a wipe"},
    InjectedBug{Bug::kEffectsBeforeCommit, "effects-before-commit", "node",
                "replies and gossip are sent before their commit is durable"},
    InjectedBug{Bug::kCommitWithoutSync,
                "commit-without-sync",
                "node",
                "the store commits without syncing, so a power loss destroys acknowledged changes",
                "--store lmdb",
                {.store = StoreKind::kLmdb}},
    InjectedBug{Bug::kMemoryKept, "memory-kept", "node",
                "the replica keeps its in-memory state after a failed commit"},
    InjectedBug{Bug::kAnswerOfFailedCommit, "answer-of-failed-commit", "node",
                "requests are acknowledged although the commit of their batch failed"},
    InjectedBug{Bug::kReplyDoesNotWait, "reply-does-not-wait", "node",
                "a change is acknowledged before the other peers have it"},
    InjectedBug{
        Bug::kTimelineByLocalClock, "timeline-by-local-clock", "node",
        "a timeline record's key uses the peer's clock, so a retry creates a second record"},
    InjectedBug{Bug::kJournalTrimmedEarly, "journal-trimmed-early", "node",
                "the journal is trimmed before its changes reach the main store", "a journal"},
    InjectedBug{Bug::kRevokedGrantedAgain, "revoked-granted-again", "node",
                "a revoked name can be granted again"},
    InjectedBug{Bug::kBoardSoughtEarly, "board-sought-early", "node",
                "after a post times out, the channel is searched while the post may still arrive",
                "--faults slack-timeout,partition,crash"},
    InjectedBug{Bug::kMisreadBelieved, "misread-believed", "node",
                "a read-only peer sends replies although a read failed", "--faults read-error"},
    InjectedBug{Bug::kCanary, "canary", "node",
                "changes are answered but not stored; every working checker must detect this"},
};

}  // namespace

Options BugScenario::applied_to(Options options) const {
  options.length = std::max<Duration>(options.length, std::chrono::minutes(minutes));
  if (store != StoreKind::kMemory) options.store = store;
  if (members == 0 && !has_workload()) return options;
  options.members = std::min(members, options.nodes);
  options.personas = personas;
  options.incidents = incidents;
  options.models = models;
  options.alerts = alerts;
  options.pages = pages;
  options.status_updates = status_updates;
  return options;
}

std::string BugScenario::flags() const {
  std::string text;
  const auto add = [&](std::string_view flag, std::uint64_t value) {
    if (value > 0) text.append(" ").append(flag).append(" ").append(std::to_string(value));
  };
  add("--minutes", minutes);
  add("--members", members);
  add("--personas", personas);
  add("--incidents", incidents);
  add("--models", models);
  add("--alerts", alerts);
  add("--pages", pages);
  add("--status-updates", status_updates);
  if (store == StoreKind::kLmdb) text += " --store lmdb";
  return text.erase(0, 1);
}

std::span<const InjectedBug> injected_bugs() { return kBugs; }

const InjectedBug* find_injected_bug(std::string_view name) {
  for (const auto bugs : {injected_bugs(), long_run_bugs()}) {
    const auto found = std::ranges::find(bugs, name, &InjectedBug::name);
    if (found != bugs.end()) return &*found;
  }
  return nullptr;
}

crdt::Result<void> inject(std::string_view name) {
  const InjectedBug* found = find_injected_bug(name);
  if (found == nullptr && !name.empty()) {
    return crdt::Error("there is no injected bug called \"" + std::string(name) +
                       "\"; --list-bugs lists them");
  }
#ifdef MUSTER_PLANTED
  crdt::injected_bug.reset();
  if (found != nullptr) crdt::injected_bug = found->bug;
#else
  if (!name.empty())
    return crdt::Error(
        "this build has no injected bugs. Run ./run build planted, then use "
        "build/planted/muster-sim");
#endif
  return {};
}

}  // namespace simulation
