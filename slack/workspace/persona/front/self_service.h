// Handles /persona, its buttons and its modals. A request can change only its sender's data.
#pragma once

#include "slack/workspace/feature/account.h"
#include "slack/workspace/feature/outcome.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::persona {

// The replies that confirm a change. The simulator recognizes a confirmation by these.
inline constexpr const char* kPairSavedText = "Saved.";
inline constexpr const char* kPairRemovedText = "Removed your pair for ";
inline constexpr const char* kPersonaPausedText =
    "Paused. Your profile shows your own name and photo until you resume.";
inline constexpr const char* kPersonaResumedText =
    "Resumed. Your name and picture follow your status emoji again.";
inline constexpr const char* kDisconnectingText =
    "Disconnecting. Muster restores your own name and photo, and then deletes your pairs, pictures "
    "and token.";
inline constexpr const char* kDeletingPairsText =
    "Muster is deleting your pairs and pictures. It has no access to your profile, which stays as "
    "it is.";

// REQUIRES a SlashCommand, ButtonPress or ViewSubmission from `account`, whose document has just
// been loaded.
[[nodiscard]] Outcome serve_user(FeatureContext& context, const Account& account,
                                 const Request& request);

}  // namespace slack::persona
