// The phrases that tell notices and reminders apart. A Slack message has no code for each of its
// lines, so the simulator's checkers recognize a line by these.
#pragma once

namespace slack::chat {

inline constexpr const char* kPlacePhrase = " in ";  // Precedes the incident's channel.
inline constexpr const char* kRoleGivenPhrase = " gave you the ";
inline constexpr const char* kTaskAssignedPhrase = " assigned you task #";
inline constexpr const char* kValueReplacedPhrase = " right after. ";
inline constexpr const char* kValueInConflictPhrase = " without seeing that. ";
inline constexpr const char* kSectionEditedPhrase = "edited the ";  // Precedes the section's name.
inline constexpr const char* kLinesOmittedPhrase = "… and ";  // Begins a full digest's last line.

inline constexpr const char* kNoLeadReminderPhrase = "has no lead";
inline constexpr const char* kUpdateReminderPhrase = "no status update";
inline constexpr const char* kTaskReminderPhrase = "No change for";

}  // namespace slack::chat
