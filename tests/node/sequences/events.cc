#include "tests/node/sequences/events.h"

#include <array>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/duration.h"

namespace tests::sequences {

std::string word_of(Severity severity) {
  constexpr std::array kWords{"resolved", "warning", "DOWN", "error", "critical"};
  return kWords.at(std::to_underlying(severity));
}

std::string command_of(const Event& event) {
  switch (event.verb) {
    case Verb::kAck:
      return "ack";
    case Verb::kUnack:
      return "unack";
    case Verb::kSnooze:
      return (event.where == Where::kInIncident ? "snooze page " : "snooze ") + event.text;
    case Verb::kCancel:
      return event.where == Where::kInIncident ? "cancel page" : "cancel";
    case Verb::kEscalate:
      return "escalate";
    case Verb::kEscalateToDatabase:
      return "escalate to database";
    case Verb::kReassignToDatabase:
      return "reassign database";
    case Verb::kWork:
      return "note looking";
    case Verb::kPage:
      return crdt::concat("page ", event.text, ": ", kPageReason);
    case Verb::kReopen:
      return "reopen";
    default:
      return "";
  }
}

std::string text_of(const Event& event) {
  constexpr std::array kThresholds{"the next step",
                                   "the delayed contact",
                                   "the repeat",
                                   "the handoff",
                                   "the reminder",
                                   "the end of the hold",
                                   "12 minutes since the end",
                                   "3 hours without a report",
                                   "an hour since the change",
                                   "30 minutes since the incident's resolution"};
  constexpr std::array kPlaces{"", " in the incident", " outside the incident"};
  const std::string threshold = kThresholds.at(std::to_underlying(event.threshold));
  switch (event.verb) {
    case Verb::kReport:
      return crdt::concat(event.alert, " is ", word_of(event.severity),
                          event.text.empty() ? "" : ": ", event.text);
    case Verb::kWaitUntilBefore:
      return "wait until just before " + threshold;
    case Verb::kWaitUntilAfter:
      return "wait until just after " + threshold;
    case Verb::kGoAway:
      return event.who + " goes away";
    case Verb::kComeBack:
      return event.who + " comes back";
    case Verb::kTakeShift:
      return event.who + " takes the shift";
    case Verb::kLeave:
      return event.who + " is deactivated";
    case Verb::kResolve:
      return event.who + " resolves the incident";
    case Verb::kResolveAndConfirm:
      return event.who + " resolves the incident and confirms";
    case Verb::kCut:
      return "the peers are cut apart";
    case Verb::kHeal:
      return "the peers merge";
    default:
      return crdt::concat(event.who, " says `", command_of(event), "`",
                          kPlaces.at(std::to_underlying(event.where)),
                          event.peer == 0 ? "" : " on the second peer");
  }
}

std::string text_of(const Message& message) {
  constexpr std::array kKinds{"ring", "delayed ring", "quiet page", "reminder", "notice"};
  return crdt::concat(message.to, "'s ", kKinds.at(std::to_underlying(message.kind)),
                      message.alert.empty() ? "" : " for ", message.alert, " at ",
                      crdt::compact_duration(message.at));
}

std::string text_of(const Status& status) {
  std::string text = status.attention.empty() ? "over" : status.attention;
  if (!status.reason.empty()) text += crdt::concat(" (", status.reason, ")");
  if (!status.by.empty()) text += " by " + status.by;
  if (status.until) text += " until " + crdt::compact_duration(*status.until);
  return text;
}

}  // namespace tests::sequences
