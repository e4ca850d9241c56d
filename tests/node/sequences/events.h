// What can happen to a small team, and what its people can observe.
//
// Ann, Bob and Cy take turns in that order. The service `shop` pages whoever is on call, and then
// the backup. The policy `database` pages Mei, and then Raj. Dana is the fallback. Each step waits
// five minutes, and every other duration is the default.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace tests::sequences {

using namespace std::chrono_literals;

using Time = std::chrono::seconds;  // Since the first event.
using Person = std::string;         // A handle. Empty for nobody.

inline constexpr Time kNever = Time::max();
inline constexpr Time kStepWait = 5min;
inline constexpr Time kContactDelay = 7min;    // Ends during step 2.
inline constexpr Time kHandoffAt = 8min + 7s;  // No event or other deadline has these seconds.

inline constexpr const char* kScript = "a script";
inline constexpr const char* kDisk = "Disk";    // The alert that events mean by default.
inline constexpr const char* kQueue = "Queue";  // Another alert of `shop`.
inline constexpr const char* kPageReason = "need the rollback key";

struct Setup {
  enum class Source { kOnce, kEvents, kJob };
  enum class Fallback { kPolicy, kOperators, kNone };

  Source source = Source::kOnce;
  Fallback fallback = Fallback::kPolicy;
  bool has_delayed_contact = false;  // Ann has a second contact, with kContactDelay.
  bool has_handoff = false;          // Ann's turn ends at kHandoffAt.
  bool has_two_policies = false;     // Disk also pages `database`.
  bool has_storm = false;            // A second incident is a storm's.
  bool has_incident = false;         // Ann has declared one.
  std::size_t peers = 1;

  // How far a message or a deadline may be from its time. Merged answers act only after healing.
  [[nodiscard]] Time tolerance() const { return peers == 1 ? 5s : 60s; }
};

// In rising order. Those from kUnknown on are urgent, and kCritical opens an incident.
enum class Severity { kResolved, kWarning, kUnknown, kError, kCritical };

// A time at which the rules act, or begin to treat an event differently.
enum class Threshold {
  kNextStep,
  kDelayedContact,
  kRepeat,
  kHandoff,
  kReminder,
  kEndOfHold,
  kLateReturn,
  kLongPause,
  kNextChange,
  kEndOfPause,
};

enum class Verb {
  kReport,
  kWaitUntilBefore,
  kWaitUntilAfter,
  // People
  kGoAway,
  kComeBack,
  kTakeShift,
  kLeave,
  // Answers
  kAck,
  kUnack,
  kSnooze,
  kCancel,
  kEscalate,
  kEscalateToDatabase,
  kReassignToDatabase,
  // Other commands
  kWork,
  kPage,
  kResolve,
  kResolveAndConfirm,
  kReopen,
  // Peers
  kCut,
  kHeal,
};

enum class Where { kOnAlert, kInIncident, kElsewhere };

struct Event {
  Verb verb = Verb::kReport;
  Person who{};
  Where where = Where::kOnAlert;
  std::string text{};  // A report's description, a snooze's duration, or whom a person pages.
  Severity severity = Severity::kResolved;
  std::string alert = kDisk;
  Threshold threshold = Threshold::kNextStep;
  std::size_t peer = 0;

  auto operator<=>(const Event&) const = default;
};

using Sequence = std::vector<Event>;

// The word that a monitor sends.
[[nodiscard]] std::string word_of(Severity severity);
// What is typed for the event. Empty if it is not a command.
[[nodiscard]] std::string command_of(const Event& event);
[[nodiscard]] std::string text_of(const Event& event);

struct Message {
  enum class Kind { kRing, kDelayedRing, kQuietPage, kReminder, kNotice };

  Time at{0};
  Person to;
  Kind kind = Kind::kRing;
  std::string alert{};  // Only for an alert's page.
  std::string text{};
};

[[nodiscard]] std::string text_of(const Message& message);

// An alert's `attention` and `silence` in the API. All is empty unless it fires.
struct Status {
  std::string attention{};
  std::string reason{};
  Person by{};
  std::optional<Time> until{};

  bool operator==(const Status&) const = default;
};

[[nodiscard]] std::string text_of(const Status& status);

}  // namespace tests::sequences
