// The properties that the simulator checks. Programs and tests identify a check by its enumerator
// or its code, and never by its description.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

namespace simulation {

enum class Check {
  // Replication
  kAcknowledgedPushIsStored,
  kAcknowledgedLogIsStored,
  kCursorIsCovered,
  kEqualVersionsHaveEqualStates,
  kEqualDigestsHaveEqualStores,
  kDotIsUnique,
  kNoFalseRollbackAlarm,
  kStoreIsReadable,
  kStoreIsIntact,
  kDocumentKindIsDeclared,
  kForgedDataIsRejected,
  kCorrectPeerIsNotBlamed,
  kPeersConverge,
  kStoresAreQuiet,
  kLinksAreQuiet,
  kPeersSeeEachOtherAlive,
  // Limits
  kEpochsAreBounded,
  kVersionVectorIsBounded,
  kSiblingsAreBounded,
  kQueueIsBounded,
  kNoBusyWaiting,
  kStoreSizeIsBounded,
  // Retention
  kPurgedRecordStaysPurged,
  kOnlyExpiredRecordsArePurged,
  kPurgedRecordReachedAllPeers,
  kRecentRecordsAreKept,
  kExpiredRecordsAreErased,
  // Commands
  kReplyFollowsCommit,
  kEarlyReplyIsReplicated,
  kChangeSpreadsQuickly,
  kAcknowledgedChangeIsKept,
  kReadsAreMonotonic,
  kRequestIsAppliedOnce,
  kRetryGetsSameReply,
  kCommandWritesOnlyItsFields,
  kCommandWritesAllItsFields,
  kTaskIsComplete,
  kValueWasRequested,
  kReplacedValueStaysReplaced,
  kValueIsKeptUntilReplaced,
  kLaterRequestWins,
  kTieGoesToLastArrival,
  kRetryHidesNoLaterChange,
  kSettingAValueResolvesConflict,
  kLabelIsUnique,
  kLabelIsStable,
  kAmbiguousNumberGetsQuestion,
  kQuestionOffersOtherCommands,
  kButtonChangesItsOwnTask,
  kButtonKeepsNewerStatus,
  kIneffectiveButtonIsExplained,
  kCommandsEnd,
  // Slack's Web API
  kBoardsAreCurrent,
  kMessageIsPostedOnce,
  kRetryAfterIsObeyed,
  kRateLimitsAreKept,
  // Operators
  kOperationsComplete,
  kWriteConcernIsTrue,
  kSecretIsReplaced,
  kSealedValueIsKept,
  kRevokedTokenIsRefused,
  kRemovedPeerIsDisconnected,
  kRemovedPeerStaysRemoved,
  kLargerSideIsPreferred,
  kRemovedPeerIsNotReady,
  kDrainedPeerIsNotReady,
  kJoinedPeerBecomesActive,
  kRosterIsServed,
  kRostersAreEqual,
  kInvitationsAreEqual,
  kSharedSuffixIsFlagged,
  kSharedTokenIsFlagged,
  kRotationTakesEffect,
  kAuditLogIsComplete,
  // Incidents
  kEventWasRequested,
  kEventsFitTheVerb,
  kHistoryHasRequestOnce,
  kRequestCreatesOneItem,
  kHistoryIsCausal,
  kHistoriesAreEqual,
  kEventsReplayToFields,
  kAcknowledgedRequestHasEvents,
  kKnownRequestIsNotReapplied,
  kDeclarationCreatesOneChannel,
  kIncidentFollowsResolvedOne,
  kCommandChangesCurrentIncident,
  kUndoRestoresResolutionTime,
  kTimelineShowsNotesOnce,
  kPostmortemKeepsParagraphs,
  kNoticeIsPostedOnce,
  kNoExtraNotices,
  kNoticesAreDelivered,
  kRemindersAreDelivered,
  kPrivateIncidentHasNoSummary,
  kPublicIncidentHasOneSummary,
  kSummaryIsCurrent,
  kDirectoryMatchesSlack,
  kDirectoryWritesAreBounded,
  kParticipantsAreInDirectory,
  // Webhooks
  kWebhookIdHasOneEvent,
  kEventHasOneWebhookId,
  kWebhookIsNotRepeated,
  kWebhooksAreDelivered,
  kWebhookQueuesDrain,
  // Read models
  kModelRequestIsServed,
  kModelEqualsFold,
  kModelResultsAreEqual,
  kModelsBecomeLive,
  // Alerts and access
  kAlertRequestIsServed,
  kAcknowledgedAlertIsKept,
  kAlertKeepsEdits,
  kAlertTakesEffectOnce,
  kEpisodeHasOneIncident,
  kFiringAlertHasOpenIncident,
  kPrivateIncidentIsHidden,
  kPrivateIncidentAudience,
  kUsersCanSignIn,
  kSessionLastsUntilEnded,
  kRemovalWins,
  kOtherEditSurvives,
  kCredentialEndsWithPerson,
  kRenameKeepsChange,
  kMailedNameIsKnown,
  kLaterWriteCounts,
  kSettingIsOnEveryPeer,
  kUnmatchedResolutionIsShown,
  kSelftestCleansUp,
  kDeadAddressIsKnown,
  kTicketIsCreatedOrRefused,
  kTicketIsCreatedOnce,
  kClosedTicketFinishesTask,
  kLabelsSurvive,
  kPlaybookRunsOnce,
  kTaskFollowsRole,
  // Paging
  kPagingRequestIsServed,
  kDuePageIsSent,
  kUnansweredAlertPagesAgain,
  kOnlyRightPersonIsPaged,
  kHistoryNamesMessages,
  kPageIsSentOnce,
  kSilenceHasAReason,
  kNoPageAfterAcknowledgement,
  kNoPageDuringWindow,
  kHeldPageIsReleased,
  kWindowHoldsAlertOnce,
  kWindowHasItsLength,
  kQuietAlertStaysQuiet,
  kNoQuietPageOutsideHours,
  kNoPageWhileSnoozed,
  kAlertFiresUntilResolved,
  kResolvedKeyDoesNotFire,
  kPageStopsWithItsAlerts,
  kLiveHeartbeatHasNoAlert,
  kMissedHeartbeatHasAlert,
  kCutOffPeerSaysSo,
  // Personas
  kProfileMatchesEmoji,
  kOwnProfileIsRestored,
  kDisconnectionRestoresProfile,
  kPersonaSettingsAreKept,
  kTokensAreEncrypted,
  kPictureInUseIsKept,
  kUnusedPicturesAreDeleted,
  kPersonasAreListed,
  kProfilesSettle,
  kPersonaQueuesDrain,
  kPictureImportsEnd,
  kDisconnectionsEnd,
  kDisconnectionDeletesData,
  kBrokenFileChangesNothing,
  kPairsEqualFollowedFile,
  kUsersLeaveWithFollowedFile,
  // The status page
  kPublicUpdateIsKept,
  kWithdrawnUpdateIsGone,
  kCopyEqualsStatusPage,
  // The simulator's driver makes these checks. A run does not count them.
  kProcessSurvives,
  kRunIsDeterministic,
  kRunCanStart,
};

inline constexpr std::size_t kChecks = static_cast<std::size_t>(Check::kRunCanStart) + 1;
inline constexpr std::size_t kCountedChecks = static_cast<std::size_t>(Check::kProcessSurvives);

// A liveness failure may end if the cluster gets more time. kUnknown means that there is no result.
enum class FailureKind { kSafety, kLiveness, kBounds, kCrash, kDeterminism, kUnknown };

struct CheckInfo {
  Check check;
  FailureKind kind;
  std::string_view code;      // Such as "dot-is-unique".
  std::string_view property;  // What must hold, in words.
};

[[nodiscard]] const CheckInfo& info_of(Check check);
[[nodiscard]] std::optional<Check> parse_check(std::string_view code);

[[nodiscard]] std::string_view name_of(FailureKind kind);
[[nodiscard]] std::optional<FailureKind> parse_failure_kind(std::string_view name);

}  // namespace simulation
