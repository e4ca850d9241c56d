// The commands that users can give, after parsing.
//
// A *text* is markup (slack/base/markup/markup.h). A *status* is its stored name. A *user* is one
// of:
//
//   "U1", "W1"  a person
//   "S1"        a user group
//   "@name"     a name that Slack did not turn into a mention
//   "me"        the sender
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "slack/domain/incident/grammar/command_parts.h"
#include "slack/domain/incident/vocabulary/me.h"

namespace slack::incident {

// --- Commands that change tasks ---

struct Add {
  std::string text;
  std::vector<std::string> users{};
  std::optional<std::string> status{};

  static constexpr std::string_view kVerb = "add";
  bool operator==(const Add&) const = default;
};

struct Update {
  std::vector<TaskRef> tasks;  // Exactly one if `text` is set.
  std::optional<std::string> text{};
  std::vector<std::string> assign{};
  std::vector<std::string> unassign{};
  std::optional<std::string> status{};
  bool reassign = false;  // Also unassigns everyone who is not in `assign`.

  static constexpr std::string_view kVerb = "update";
  bool operator==(const Update&) const = default;
};

enum class Action { kDone, kReopen, kCancel, kTake, kDrop, kRemove, kRestore, kTop };

struct TaskAction {
  Action action = Action::kDone;
  std::vector<TaskRef> tasks;

  bool operator==(const TaskAction&) const = default;
};

// Adds a note to the timeline.
struct Note {
  std::optional<TaskRef> task;
  std::string text;
  std::optional<TypedTime> at{};
  // Set if no colon marks the end of `at`: the whole text, for when that time is implausible.
  std::string unsplit{};

  static constexpr std::string_view kVerb = "note";
  bool operator==(const Note&) const = default;
};

// Edits or removes a note.
struct ChangeNote {
  std::string note;                   // Its number or its id. Empty for the sender's latest.
  std::optional<std::string> text{};  // Absent to remove the note.

  static constexpr std::string_view kVerb = "correct";
  bool operator==(const ChangeNote&) const = default;
};

struct SetDue {
  std::vector<TaskRef> tasks;
  std::optional<DueDay> day{};  // Absent to remove the date.

  static constexpr std::string_view kVerb = "due";
  bool operator==(const SetDue&) const = default;
};

struct CreateTickets {
  std::vector<TaskRef> tasks{};  // Empty for all that are open.
  bool is_confirmed = false;     // The text may leave a private incident.

  static constexpr std::string_view kVerb = "ticket";
  bool operator==(const CreateTickets&) const = default;
};

struct RunPlaybook {
  std::string name;  // In lower case. It may name no playbook.

  static constexpr std::string_view kVerb = "playbook";
  bool operator==(const RunPlaybook&) const = default;
};

// Reverts the sender's latest change.
struct Undo {
  static constexpr std::string_view kVerb = "undo";
  bool operator==(const Undo&) const = default;
};

// --- Commands that change the incident ---

enum class Place { kHere, kNewChannel, kNewPrivateChannel };

struct Declare {
  std::string title{};
  std::optional<std::string> severity{};  // Severity::name.
  std::optional<std::string> lead{};
  Place place = Place::kHere;

  static constexpr std::string_view kVerb = "declare";
  bool operator==(const Declare&) const = default;
};

// `title`, `sev`, `lead`, `status`, `update` and `resolve`.
struct SetIncident {
  std::optional<std::string> title{};
  std::optional<std::string> severity{};
  std::optional<std::string> lead{};    // Empty for nobody.
  std::optional<std::string> phase{};   // One of kPhases.
  std::optional<std::string> update{};  // The text of a status update.

  bool operator==(const SetIncident&) const = default;
};

struct ReopenIncident {
  static constexpr std::string_view kVerb = "reopen";
  bool operator==(const ReopenIncident&) const = default;
};

enum class KeyTime { kStarted, kDetected, kResolved };

// Indexed by KeyTime.
inline constexpr std::string_view kKeyTimeNames[] = {"started", "detected", "resolved"};

// `started`, `detected` and `resolved` with a time. The last also resolves an open incident.
struct SetTime {
  KeyTime which = KeyTime::kStarted;
  TypedTime time;

  static constexpr std::string_view kVerb = "correct";
  bool operator==(const SetTime&) const = default;
};

enum class MarkKind { kReal, kDrill, kFalseAlarm, kDuplicate };

// Indexed by MarkKind.
inline constexpr std::string_view kMarkNames[] = {"real", "drill", "false alarm", "duplicate"};
inline constexpr std::string_view kPreviousWord = "previous";

struct SetMark {
  MarkKind kind = MarkKind::kReal;
  std::string original{};  // Of a duplicate: a channel's id, an incident's id, or kPreviousWord.

  static constexpr std::string_view kVerb = "mark";
  bool operator==(const SetMark&) const = default;
};

// Adds a paragraph to a section.
struct AddToPostmortem {
  std::string section;  // One of kPostmortemSections.
  std::string text;

  static constexpr std::string_view kVerb = "postmortem";
  bool operator==(const AddToPostmortem&) const = default;
};

struct SetRole {
  std::string role;  // Plain text in lower case. Never "lead".
  std::string user;  // Empty for nobody.

  static constexpr std::string_view kVerb = "role";
  bool operator==(const SetRole&) const = default;
};

struct SetCall {
  std::string url;  // Plain text. Empty for none.

  static constexpr std::string_view kVerb = "call";
  bool operator==(const SetCall&) const = default;
};

struct SetService {
  std::string name{};  // Empty for none.

  static constexpr std::string_view kVerb = "service";
  bool operator==(const SetService&) const = default;
};

struct SetLabels {
  std::map<std::string, std::string> labels{};  // Plain text. An empty value removes the label.

  static constexpr std::string_view kVerb = "label";
  bool operator==(const SetLabels&) const = default;
};

// Pauses pages or the incident's reminders. Zero resumes them.
struct Snooze {
  enum class Subject {
    kUnnamed,  // The sender's own running pages, or else the reminders.
    kPages,    // Also pages that went to others.
    kReminders,
  };

  std::chrono::seconds duration = std::chrono::hours(1);
  Subject subject = Subject::kUnnamed;
  std::string page_for{};  // See page_named_in(). The subject is then kPages.

  static constexpr std::string_view kVerb = "snooze";
  bool operator==(const Snooze&) const = default;
};

// Pages people, a policy, schedule or service, or both.
struct StartPage {
  std::vector<std::string> users{};
  std::string name{};
  std::string text{};

  static constexpr std::string_view kVerb = "page";
  bool operator==(const StartPage&) const = default;
};

struct Acknowledge {
  bool everywhere = false;  // `ack all`: also the sender's pages outside this incident.
  std::string page_for{};   // See page_named_in().

  static constexpr std::string_view kVerb = "ack";
  bool operator==(const Acknowledge&) const = default;
};

// `escalate`, `escalate to`, `reassign`, `unack` and `cancel page`.
struct SteerPage {
  enum class Kind { kEscalate, kReassign, kUnacknowledge, kCancel };

  Kind kind = Kind::kEscalate;
  // Whom to page. Reassigning has one of them, and escalating has at most one.
  std::string user{};
  std::string name{};       // Of a policy, a schedule or a service.
  bool is_for_own = false;  // `unpage`: only the pages that the sender has started here.
  std::string page_for{};   // See page_named_in().

  bool operator==(const SteerPage&) const = default;
};

// --- Commands that leave the incident as it is ---

// Shows who is on call, or with `user`, gives a shift to that user.
struct OnCall {
  enum class Swap { kNone, kAsk, kAccept, kWithdraw };

  // Empty for all, or for the only one. Without `user`, it may also be a policy or a service.
  std::string schedule{};
  std::optional<std::string> user{};
  std::chrono::minutes duration{0};  // Zero for the rest of the current shift.
  Swap swap = Swap::kNone;           // With kAccept, `user` may say whose request it is.

  static constexpr std::string_view kVerb = "oncall";
  bool operator==(const OnCall&) const = default;
};

// `alerts`, `alert`, `why`, `shifts`, `away` and `maintenance`. Only people can give these.
struct PagerCommand {
  enum class Kind {
    kAlerts,
    kAnswer,
    kWhy,
    kShifts,
    kMaintenance,
    kEndMaintenance,
    kAway,
    kEndAway
  };
  // Indexed by Kind.
  static constexpr std::string_view kVerbs[] = {"alerts",      "alert",       "why",  "shifts",
                                                "maintenance", "maintenance", "away", "away"};

  Kind kind = Kind::kAlerts;
  std::string name{};                // The start of an alert's id, a service, or another id.
  std::string text{};                // Of kAnswer: the command for the alert.
  std::chrono::minutes duration{0};  // Of a new window. Without it, kMaintenance lists the windows.
  std::vector<TimeAway> away{};      // New absences. Without any, kAway lists the absences.

  bool operator==(const PagerCommand&) const = default;
};

// Previews a change to the status page. Only the preview's button makes it.
struct Publish {
  enum class Kind { kPreview, kForm, kWithdraw };

  Kind kind = Kind::kPreview;
  std::string text{};
  std::string phase{};  // One of kPhases, or empty.
  std::string title{};
  std::map<std::string, std::string> components{};  // States by component, both as typed.
  std::string update{};  // With kWithdraw: the id of the update, or empty for the latest.

  static constexpr std::string_view kVerb = "publish";
  bool operator==(const Publish&) const = default;
};

enum class Scope { kUnfinished, kAll, kFinished, kMine, kUnassigned, kRemoved };

struct List {
  Scope scope = Scope::kUnfinished;
  std::vector<std::string> users{};
  std::vector<std::string> statuses{};
  std::uint32_t page = 1;

  static constexpr std::string_view kVerb = "list";
  bool operator==(const List&) const = default;
};

struct ShowTask {
  TaskRef task;

  static constexpr std::string_view kVerb = "show";
  [[nodiscard]] std::string arguments() const { return to_text(task); }
  bool operator==(const ShowTask&) const = default;
};

// The incident's timeline, or the history of one task.
struct ShowTimeline {
  std::optional<TaskRef> task{};
  std::uint32_t page = 1;  // Page 1 has the newest entries.

  bool operator==(const ShowTimeline&) const = default;
};

// `at`: the board as it was.
struct ShowPast {
  TypedTime time;

  static constexpr std::string_view kVerb = "at";
  static constexpr bool kNeedsSlack = true;
  [[nodiscard]] std::string arguments() const { return to_text(time); }
  bool operator==(const ShowPast&) const = default;
};

struct ShowStats {
  std::chrono::days period{30};  // Zero for all incidents.

  static constexpr std::string_view kVerb = "stats";
  static constexpr bool kNeedsSlack = true;
  [[nodiscard]] std::string arguments() const {
    return period.count() == 0 ? "all" : std::to_string(period.count()) + 'd';
  }
  bool operator==(const ShowStats&) const = default;
};

enum class Report {
  kOverview,  // The incident and its open tasks: the empty command, and `status`.
  kPlaybooks,
  kSettings,
  kNotes,
  kHealth,     // This and the following ones need Slack.
  kFollowUps,  // The open tasks of the channel's resolved incidents.
  kWebLink,    // A personal link to the console.
  kIncidents,  // The open incidents that the sender may see.
};

struct Show {
  Report report = Report::kOverview;

  bool operator==(const Show&) const = default;
};

enum class FormKind { kAddTask, kEditTask, kDeclare, kUpdateIncident, kPublish };

// Opens a modal: `add`, `edit 3`, `declare` and `update` without further arguments.
struct OpenForm {
  FormKind kind = FormKind::kAddTask;
  std::optional<TaskRef> task{};  // Of kEditTask.

  static constexpr std::string_view kVerb = "form";
  static constexpr bool kNeedsSlack = true;
  bool operator==(const OpenForm&) const = default;
};

enum class ExportFormat { kMarkdown, kJson };

struct Export {
  ExportFormat format = ExportFormat::kMarkdown;

  static constexpr std::string_view kVerb = "export";
  static constexpr bool kNeedsSlack = true;
  [[nodiscard]] std::string arguments() const {
    return format == ExportFormat::kJson ? "json" : "";
  }
  bool operator==(const Export&) const = default;
};

struct Help {
  std::string topic{};  // Empty, or one of help_topics() in slack/domain/incident/grammar/help.h.

  static constexpr std::string_view kVerb = "help";
  [[nodiscard]] std::string arguments() const { return topic; }
  bool operator==(const Help&) const = default;
};

// One reading of unclear input, offered as a button.
struct Choice {
  std::string label;    // Plain text of at most 75 characters.
  std::string command;  // Input that parses without a further question.

  bool operator==(const Choice&) const = default;
};

// The input is invalid or has several readings, so nothing is changed.
struct Ask {
  std::string message;            // Markup: one or two sentences of at most 1,000 characters.
  std::vector<Choice> choices{};  // At most five, the likeliest first.

  static constexpr std::string_view kVerb = "ask";
  bool operator==(const Ask&) const = default;
};

// A command that only reads. Its text is its verb and its arguments, and its default label is
// "Show" and that text.
template <class T>
concept QueryCommand = requires(const T& command) { command.arguments(); };

using Command =
    std::variant<Show, Add, Update, TaskAction, Note, RunPlaybook, Undo, Declare, SetIncident,
                 ReopenIncident, SetTime, SetMark, ChangeNote, AddToPostmortem, SetRole, SetCall,
                 SetService, SetLabels, SetDue, CreateTickets, Snooze, StartPage, Acknowledge,
                 SteerPage, OnCall, PagerCommand, Publish, List, ShowTask, ShowTimeline, ShowPast,
                 ShowStats, OpenForm, Export, Help, Ask>;

// Parses "3", "#3", "7b" or "7b-3f2a".
[[nodiscard]] std::optional<TaskRef> parse_ref(std::string_view word);

// The time that the command has, or nullptr.
[[nodiscard]] const TypedTime* typed_time_in(const Command& command);

// Whether the command is `ack`, `snooze`, or a SteerPage.
[[nodiscard]] bool is_answer(const Command& command);
// An answer can end in `for NAME`, which limits it to the pages for a user, a policy, a schedule or
// a service. Returns that name, or "".
[[nodiscard]] std::string page_named_in(const Command& command);
// Returns the answer with that ending.
[[nodiscard]] Command for_page(Command answer, const std::string& name);

// Whether the command can change something.
[[nodiscard]] bool is_change(const Command& command);

// The verb that timeline records and logs use, such as "add" or "reopen". A static string.
[[nodiscard]] std::string_view verb_of(const Command& command);

// Returns input that parses to `command`. REQUIRES a command other than Ask.
[[nodiscard]] std::string to_text(const Command& command);

}  // namespace slack::incident
