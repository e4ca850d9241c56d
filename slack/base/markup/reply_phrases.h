// The phrases by which a program can recognize a reply to a task command.
//
// A Slack reply has no status or code. The renderers build replies from these constants, and
// slack/fake/reply_facts.h reads replies with them, so rewording one changes both sides. A phrase
// must not contain a character that JSON or mrkdwn escapes.
#pragma once

#include <array>
#include <string_view>

namespace slack::phrase {

// --- The start of a reply's "text" ---
inline constexpr const char* kAdded = "Added ";     // Precedes the new tasks.
inline constexpr const char* kLabelBegin = "*#";    // Precedes the label of a new task.
inline constexpr const char* kLabelEnd = "*";       // Follows the label of a new task.
inline constexpr const char* kChanged = "Changed";  // Precedes a space and what was changed.

// --- Lists, as in "*3 tasks* of 12" ---
inline constexpr const char* kTask = "task";
inline constexpr const char* kOfTotal = "* of ";
inline constexpr const char* kNoTasks = "No tasks yet";

// --- Task numbers ---
inline constexpr const char* kNoSuchTask = "There is no task #";  // Precedes the label.
inline constexpr const char* kSharedNumber = " tasks are numbered ";

// --- Remarks on a change ---
inline constexpr const char* kAlready = " is already ";
inline constexpr const char* kSameSecond = "in the same second";
inline constexpr const char* kLater = "after";    // Says that the other change was the later one.
inline constexpr const char* kKept = ". Kept: ";  // Precedes the value that won.
inline constexpr const char* kSeveralValues = " had several values";
inline constexpr const char* kNothingChanged = "Nothing was changed";
inline constexpr const char* kPartitioned = "Some peers are out of reach";

// --- Whole replies of a peer that cannot serve the request, although another peer may ---
inline constexpr const char* kReadOnly =
    "This peer cannot store changes at the moment (its disk is full or failing), so nothing was "
    "changed. Please try again: the next attempt may reach another peer.";
inline constexpr const char* kCatchingUp =
    "This peer came back with an older copy of its data and is still fetching what it missed, so "
    "nothing was changed. Please try again: the next attempt may reach another peer.";
inline constexpr const char* kRemoved =
    "This peer was removed from its cluster, so nothing was changed. Please tell your Muster "
    "operator, and try again: the next attempt may reach another peer.";
inline constexpr const char* kLeaving =
    "This peer is being removed from its cluster, so nothing was changed. Please try again: the "
    "next attempt may reach another peer.";
inline constexpr const char* kJoining =
    "This peer is joining its cluster and does not hold all of it yet, so nothing was changed. "
    "Please try again: the next attempt may reach another peer.";
inline constexpr const char* kBusy = "Muster is busy, so nothing was changed. Please try again.";

inline constexpr std::array<std::string_view, 6> kRefusals{kReadOnly, kCatchingUp, kRemoved,
                                                           kLeaving,  kJoining,    kBusy};

}  // namespace slack::phrase
