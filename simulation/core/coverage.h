// Coverage: marks at rare paths of a run, and how often each was passed. A mark that no seed of a
// long run reaches says that the simulator does not try what it says it tries.
//
// Shape    every mark is declared here, so that one which is never reached shows as 0.
// Source   FoundationDB's CODE_PROBE, Antithesis's "sometimes" assertions.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace simulation {

enum class Mark {
  kCommandAnswered,
  kCommandRetried,
  kRetrySignedAgain,
  kDeliveryDuplicated,
  kDeliveredLate,
  kAnswerRefused,
  kCommandUnanswered,
  kButtonPressed,
  kPressWithoutEffect,  // It changed nothing, and whoever pressed it was told why.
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
  kHandledTwice,  // One request on two peers that did not know of each other.
  kBareNumberChangedTwoTasks,
  // A change was answered because every peer had it, and that was looked up.
  kReplicatedReplyChecked,
  kPropagationChecked,   // Whether all peers had a change soon, in calm, was looked up.
  kAmbiguousNumberUsed,  // A command named a number that two tasks had.
  kCutoffAdvanced,       // Of one node's store.
  kRecordPurged,         // By the first node.
  kVmRollback,           // A machine went on with an older memory and an older disk.
  kCaughtUp,             // A store that went back in time, or was new, was whole again.
  kHealed,
  kMinorityBroken,
  kNodeJoined,
  kNodeRemoved,
  kNodeReplaced,         // By one with another key, on the same machine.
  kFaultDuringJoin,      // Something broke at a moment of a join.
  kJoinResumed,          // And ended whole.
  kTokenUsedTwice,       // By two keys, on two sides of a cut.
  kOperatorStepRetried,  // At another peer.
  kAdminRefused,         // With a token that had been granted.
  kFileImported,
  kDurableOnOtherPeer,  // Than on the peer that says so.
  kCallAnswered,        // Of Slack's Web API.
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
  // From here on, the marks count exceptions that the incident and model checkers apply. Some are
  // too rare for --every-mark to require them.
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
  kPageHeldAtOnce,
  kPageHeldMidway,
  kPageReleased,
  kHeartbeatMissed,
  kHeartbeatQuietChecked,
  kResolvedKeyChecked,
  kKeyUndecided,
};

inline constexpr std::size_t kMarks = static_cast<std::size_t>(Mark::kKeyUndecided) + 1;
inline constexpr std::size_t kRequiredMarks = static_cast<std::size_t>(Mark::kUndoRevertedTwo);

[[nodiscard]] std::string_view name_of(Mark mark);

class Coverage {
 public:
  void reach(Mark mark) { ++counts_[static_cast<std::size_t>(mark)]; }
  void add(Mark mark, std::uint64_t count) { counts_[static_cast<std::size_t>(mark)] += count; }
  [[nodiscard]] std::uint64_t count(Mark mark) const {
    return counts_[static_cast<std::size_t>(mark)];
  }
  void add(const Coverage& other) {
    for (std::size_t i = 0; i < kMarks; ++i) counts_[i] += other.counts_[i];
  }
  [[nodiscard]] std::size_t reached() const {
    std::size_t marks = 0;
    for (const std::uint64_t count : counts_) marks += count > 0 ? 1 : 0;
    return marks;
  }

 private:
  std::array<std::uint64_t, kMarks> counts_{};
};

}  // namespace simulation
