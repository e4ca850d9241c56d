// Counts how often a run reaches each coverage point, and how often it applies each check. A
// coverage point is a rare path. If no seed of a long campaign reaches a point or applies a check,
// the simulator does not test it.
//
// Modelled on FoundationDB's CODE_PROBE and Antithesis's "sometimes" assertions.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "simulation/core/checks.h"

namespace simulation {

enum class CoveragePoint {
  kCommandAnswered,
  kCommandRetried,
  kRetrySignedAgain,
  kDeliveryDuplicated,
  kDeliveredLate,
  kAnswerRefused,
  kCommandUnanswered,
  kButtonPressed,
  kPressWithoutEffect,  // The user was told why nothing changed.
  kSignatureRefused,
  kClarificationAsked,  // Muster asked which task was meant.
  kConflictShown,
  kTaskShownWithSuffix,
  kDialRefused,
  kDialTimedOut,
  kLinkReset,
  kFrameBroken,
  kBitFlippedInTransit,
  kBytesReplayed,
  kReplayedOnNewConnection,
  kViolationSent,
  kFaultyPeerReported,  // To operators, by a peer.
  kBytesHeldBack,
  kHalfOpenLink,
  kCrashBetweenBatches,
  kCrashWithinBatch,
  kCrashBeforeCommit,
  kCrashAfterCommit,
  kCrashBeforeEffects,
  kCrashWhileStarting,
  kCommitFailed,
  kCommitFailedButKept,
  kReadsFailed,
  kDiskWasFull,
  kReadOnlyAnswer,
  kWipedWithUnreplicatedChanges,
  kNodePaused,
  kClockStepped,
  kHandledTwice,  // Two peers handled one request concurrently.
  kBareNumberChangedTwoTasks,
  // A reply was sent early because all peers had the change, and that was verified.
  kReplicatedReplyChecked,
  kPropagationChecked,   // Without faults, all peers were checked for a recent change.
  kAmbiguousNumberUsed,  // A command named a number that two tasks had.
  kCutoffAdvanced,       // On one node.
  kRecordPurged,         // By the first node to purge it.
  kVmRollback,           // A machine resumed from an older memory and disk.
  kCaughtUp,             // A new or rolled-back store caught up.
  kHealed,
  kMinorityBroken,
  kNodeJoined,
  kNodeRemoved,
  kNodeReplaced,  // A node with a new key joined on the same machine.
  kFaultDuringJoin,
  kJoinResumed,          // An interrupted join was retried and completed.
  kTokenUsedTwice,       // Two keys joined with it on different sides of a partition.
  kOperatorStepRetried,  // At another peer.
  kAdminRefused,         // A granted token was refused after its revocation.
  kFileImported,
  kDurableOnOtherPeer,  // A write concern counted a peer other than the one that answered.
  kCallAnswered,        // A call of Slack's Web API.
  kCallLimited,
  kCallFailed,
  kCallRefused,
  kCallLost,
  kCallDoneUnanswered,
  kConsentGiven,
  kPairSavedInModal,
  kTokenRefreshed,
  kRefreshLost,
  kEventDelayed,
  kEventDuplicated,
  kEventLost,
  kEventRetried,
  kQueueFull,
  kBothQueuesFull,
  kStatusExpired,
  kPersonaApplied,
  kOwnRestored,
  kPersonaChangedByHand,
  kHandChangeRaced,
  kFullPairChecked,
  kHalfPairChecked,
  kDefaultPairChecked,
  kPersonaDataLost,
  kIncidentChanged,
  kChangedByMention,
  kChangedByButton,
  kMessagePinned,
  kPlaybookRun,
  kChangeUndone,
  kNextIncidentDeclared,
  kReopeningUndone,
  kNoteCorrected,
  kParagraphKept,
  kParagraphInConflict,
  kChannelCreated,
  kChannelNoticeSeen,
  kAssigneeNotified,
  kReplacementReported,
  kConflictReported,
  kSectionConflictReported,
  kReminderSeen,
  kSummaryChecked,
  kPrivateIncidentChecked,
  kIncidentHandledTwice,
  kModelAppliedInPartition,
  kModelInConflict,
  kModelReplayed,
  kModelStepRetried,
  kCrashInBackFill,
  kLiveResultChecked,
  kPhaseDurationRevised,
  // From here on, the points count exceptions that the incident and model checkers apply. Some are
  // too rare for --every-coverage-point to require them.
  kUndoRevertedTwo,
  kReplayNeededSecondHandling,
  kIncidentMerged,
  kIncidentDataLost,
  kChannelRefused,
  kNoticeFromTwoOwners,
  kReminderFromTwoOwners,
  kRepostedWithoutSearch,
  kDirectMessageRefused,
  kReminderYielded,
  kResultKeptLostRecord,
  kSummaryOrphaned,
  // Only runs with --pages reach these.
  kPageAnswered,
  kPagedAfterAnswer,
  kPagedAfterClosing,
  kPagedAfterSnooze,
  kPagedAfterHandover,
  kPagedAtOpening,
  kPagedWhenUrgent,
  kPagedAfterGap,
  kPageBeyondTimeline,
  kPageWasPaced,
  kPageAfterPeerDied,
  kKeyUndecided,
};

inline constexpr std::size_t kCoveragePoints =
    static_cast<std::size_t>(CoveragePoint::kKeyUndecided) + 1;
inline constexpr std::size_t kRequiredCoveragePoints =
    static_cast<std::size_t>(CoveragePoint::kUndoRevertedTwo);

[[nodiscard]] std::string_view name_of(CoveragePoint point);

// Each case that a check applies to is counted once, as one of these.
struct CheckCount {
  std::uint64_t ran = 0;      // The case was tested, and could have failed.
  std::uint64_t excused = 0;  // A fault explains a violation, or the case was skipped for one.

  bool operator==(const CheckCount&) const = default;
};

class Coverage {
 public:
  void reach(CoveragePoint point) { ++counts_[static_cast<std::size_t>(point)]; }
  void add(CoveragePoint point, std::uint64_t count) {
    counts_[static_cast<std::size_t>(point)] += count;
  }
  [[nodiscard]] std::uint64_t count(CoveragePoint point) const {
    return counts_[static_cast<std::size_t>(point)];
  }

  void ran(Check check, std::uint64_t cases = 1) { count_of(check).ran += cases; }
  void excused(Check check, std::uint64_t cases = 1) { count_of(check).excused += cases; }
  // Counts one case that has been tested or excused.
  void ran_unless(bool excuse, Check check) {
    ++(excuse ? count_of(check).excused : count_of(check).ran);
  }
  // Counts one case, and returns whether the caller must test it.
  [[nodiscard]] bool runs_unless(bool excuse, Check check) {
    ran_unless(excuse, check);
    return !excuse;
  }
  [[nodiscard]] const CheckCount& count(Check check) const {
    return checks_[static_cast<std::size_t>(check)];
  }

  void add(const Coverage& other) {
    for (std::size_t i = 0; i < kCoveragePoints; ++i) counts_[i] += other.counts_[i];
    for (std::size_t i = 0; i < kChecks; ++i) {
      checks_[i].ran += other.checks_[i].ran;
      checks_[i].excused += other.checks_[i].excused;
    }
  }
  [[nodiscard]] std::size_t reached() const {
    std::size_t points = 0;
    for (const std::uint64_t count : counts_) points += count > 0 ? 1 : 0;
    return points;
  }

 private:
  CheckCount& count_of(Check check) { return checks_[static_cast<std::size_t>(check)]; }

  std::array<std::uint64_t, kCoveragePoints> counts_{};
  std::array<CheckCount, kChecks> checks_{};
};

}  // namespace simulation
