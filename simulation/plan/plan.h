// A plan lists everything that is done to a run's cluster: commands, workload steps and faults.
//
// It is drawn before the run and determines the run completely. Its text has a line of options,
// then one line for each step in order of time. The lines are independent, so a plan can be edited
// by hand, replayed and shrunk.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "simulation/core/virtual_time.h"
#include "simulation/plan/options.h"

namespace simulation {

using NodeIndex = std::size_t;

[[nodiscard]] inline char letter_of(NodeIndex node) { return static_cast<char>('a' + node); }

// One attempt to deliver a command.
struct Delivery {
  // For the first attempt and for duplicates: the delay since the command was typed.
  Duration after{};
  NodeIndex node = 0;
  bool signed_again = false;  // It has a new signature and timestamp.

  bool operator==(const Delivery&) const = default;
};

struct Command {
  Time at{};
  std::uint64_t trigger = 0;  // Slack's id for the command. Unique in the plan.
  std::string user;
  std::string channel;
  std::string text;                  // The text after "/ir", or the button's value.
  std::vector<Delivery> attempts;    // Tried in turn until one is answered.
  std::vector<Delivery> duplicates;  // Sent regardless of any answer.
  // Set for a press of the board's button `text`: how long before the press the user saw the board.
  std::optional<Duration> board_age = {};

  bool operator==(const Command&) const = default;
};

struct Fault {
  FaultKind kind = FaultKind::kCrash;
  Time at{};
  Duration lasts{};
  std::vector<NodeIndex> nodes;
  // A parameter whose meaning depends on the kind (see simulation/nemesis).
  std::uint64_t amount = 0;
  std::uint64_t salt = 0;  // Seeds the fault's own random choices.

  bool operator==(const Fault&) const = default;
};

enum class OperatorAction {
  kInvite,          // Creates the token named `subject`.
  kJoin,            // Joins the machine `subject` with the token named `token`.
  kDrain,           // Drains the peer `subject`.
  kActivate,        // Ends the drain of the peer `subject`.
  kRemove,          // Removes the peer `subject` once other peers have all its data.
  kForceRemove,     // Removes the peer `subject`, even if that loses data.
  kRotateOperator,  // Replaces the operator key.
  kGrant,           // Grants a token to the admin `subject`.
  kRevoke,          // Revokes the admin `subject` permanently.
  kUseToken,        // Tries the tokens of the admin `subject` on one peer.
  kForget,          // Deletes the data of the channel `subject`.
  kExport,          // Exports a peer's data to the file `subject`.
  kImport,          // Imports the latest export to the file `subject`.
  kRotateSecret,    // Rotates the cluster secret.
  kSeal,            // Sets a provider's token to `subject`. "nothing" removes the provider.
};

[[nodiscard]] inline bool is_about_machine(OperatorAction kind) {
  return kind >= OperatorAction::kJoin && kind <= OperatorAction::kForceRemove;
}

// One command of an operator.
struct OperatorStep {
  OperatorAction kind = OperatorAction::kInvite;
  Time at{};
  std::string subject;
  std::string token;             // Set only for kJoin.
  std::vector<NodeIndex> peers;  // Asked in rotation until one succeeds.

  bool operator==(const OperatorStep&) const = default;
};

struct OperatorActionInfo {
  OperatorAction kind;
  std::string_view name;         // In plans.
  std::string_view description;  // "{about}" and "{token}" stand for the step's subject and token.
};
[[nodiscard]] std::span<const OperatorActionInfo> all_operator_actions();

// The amount of a kBroken fault, modulo kBrokenModes, selects how it breaks
// (simulation/nemesis/nemesis.cc).
inline constexpr std::uint64_t kBrokenModes = 5;
inline constexpr std::uint64_t kBrokenGone = 0;
inline constexpr std::uint64_t kBrokenHung = 1;
// All nodes are isolated first. The broken nodes then die while they send their changes.
inline constexpr std::uint64_t kBrokenGoneWhileSending = 4;

// Whether the fault kills or hangs its nodes permanently, rather than only cutting their links.
[[nodiscard]] bool stops_nodes_permanently(const Fault& fault);

enum class PersonaAction {
  kOnboard,  // An operator sets a pair, with a picture by URL.
  kEdit,     // The user sets a pair in the modal, with an uploaded picture.
  kRemove,
  kConsent,  // Starts on `node`. The callback goes to the next node.
  kPause,
  kResume,
  kDisconnect,
  kStatus,
  kName,
  kPhoto,
};

struct PersonaStep {
  PersonaAction action = PersonaAction::kStatus;
  Time at{};
  std::string user;
  NodeIndex node = 0;
  std::string emoji{};  // The emoji of a status or a pair. "default" names the default pair.
  std::string name{};
  std::string photo{};  // A label that stands for a picture.
  Duration lasts{};     // Until a status expires. Zero means never.

  bool operator==(const PersonaStep&) const = default;
};

enum class ModelAction { kApply, kDelete, kReplay, kShow };

// An operator's request about a read model.
struct ModelStep {
  ModelAction action = ModelAction::kShow;
  Time at{};
  std::string name;
  std::vector<NodeIndex> peers;  // Asked in turn, until one serves the request.
  std::string definition{};      // JSON, for kApply.

  bool operator==(const ModelStep&) const = default;
};

enum class AlertAction { kDeliver, kResolve, kRename, kAdd };

// A delivery of a group's alerts, or a responder's request about the group's newest incident.
struct AlertStep {
  AlertAction action = AlertAction::kDeliver;
  Time at{};
  std::string group;
  std::vector<NodeIndex> peers;  // Asked in turn, until one serves the request.
  // The alerts (simulation/plan/alerts.h), or the idempotency key, which is also the new text.
  std::string text;

  bool operator==(const AlertStep&) const = default;
};

enum class PagingAction {
  // Senders. `name` is a group, a key or a heartbeat.
  kFire,   // Alertmanager reports hosts of the group as firing.
  kClear,  // Alertmanager reports them as resolved.
  kTrigger,
  kResolve,
  kBeat,
  // People. `name` is a group, a key or a heartbeat.
  kAnswer,  // The recipient of the latest message about it presses the link.
  // Commands for the first of its alerts in that message.
  kSnooze,
  kEscalate,
  kReassign,  // To the policy "twice".
  kUnack,
  // These two move an alert of the team "desk", and must change nothing else.
  kDeclare,
  kAttach,  // To the incident that was declared last.
  kClose,   // Someone resolves its incident.
  kReopen,
  kCloseSummary,  // An operator resolves the latest summary of a storm.
  // Operators.
  kStart,      // Adds the maintenance window `name`.
  kEnd,        // Ends the maintenance window `name` early.
  kOverride,   // Puts `person`, or nobody, on call in the schedule `name`.
  kRoute,      // Makes the rule of the team "web" page the policy `name`.
  kAssign,     // Makes the person `name` the second step of the policy "team".
  kLeave,      // Deactivates the person `name`.
  kConfigure,  // Applies the initial settings, which undoes the three actions above.
  // Faults of the provider, for the requests of `peers`.
  kRefuse,
  kHang,
  kLose,  // It delivers the message, and its answer is lost.
};

// See simulation/plan/paging.h.
struct PagingStep {
  PagingAction action = PagingAction::kFire;
  Time at{};
  std::string name{};
  std::vector<NodeIndex> peers{};    // Asked in turn, until one serves the request.
  std::vector<std::string> zones{};  // The hosts take these in turn. A window covers all of them.
  Duration lasts{};                  // Of a window, an override, a snooze or a fault.
  Duration delay{};                  // Until a window or an override begins.
  std::string team = "ops";          // The label by which a rule selects a policy or a service.
  bool critical = false;             // Otherwise the severity is "warning".
  std::uint64_t first_host = 1;
  std::uint64_t hosts = 1;  // How many alerts of the group the step reports.
  std::string person{};     // If set for kAnswer, only a message to this person is answered.

  bool operator==(const PagingStep&) const = default;
};

struct Plan {
  Options options;
  std::vector<Command> commands;
  std::vector<Fault> faults;
  std::vector<OperatorStep> operator_steps;
  std::vector<PersonaStep> personas{};
  std::vector<Command> incidents{};  // See simulation/plan/incidents.h.
  std::vector<ModelStep> models{};
  std::vector<AlertStep> alerts{};
  std::vector<PagingStep> paging{};

  bool operator==(const Plan&) const = default;
};

// Calls `visit` with a pointer to each member of Plan that lists steps. Every step has a time `at`.
template <class Visit>
void for_each_step_list(Visit visit) {
  visit(&Plan::faults);
  visit(&Plan::operator_steps);
  visit(&Plan::commands);
  visit(&Plan::personas);
  visit(&Plan::incidents);
  visit(&Plan::models);
  visit(&Plan::alerts);
  visit(&Plan::paging);
}

[[nodiscard]] Plan draw_plan(const Options& options);

// Returns a list such as "a, c".
[[nodiscard]] std::string names_of(const std::vector<NodeIndex>& nodes);

// These describe a step in a sentence, without its time.
[[nodiscard]] std::string description_of(const Fault& fault);
[[nodiscard]] std::string description_of(const Command& command);
[[nodiscard]] std::string description_of(const OperatorStep& step);

[[nodiscard]] std::string to_text(const Plan& plan);
[[nodiscard]] crdt::Result<Plan> parse_plan(std::string_view text);

// Counts the steps in which a user or an operator asks Muster for something.
[[nodiscard]] std::size_t command_count(const Plan& plan);
// Counts the commands, duplicates, operator steps, workload steps and faults.
[[nodiscard]] std::size_t events_of(const Plan& plan);

}  // namespace simulation
