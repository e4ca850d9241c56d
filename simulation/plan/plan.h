// Plan: everything that is done to a run's cluster, drawn beforehand: what people type, and what
// breaks.
//
// Shape    one line each, in the order of time, behind the line of options. A plan can be printed,
//          stored, edited by hand, replayed, and thinned: taking a line out leaves the others as
//          they are, and nothing else decides what a run does.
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

// One try at delivering a command.
struct Delivery {
  Duration after{};  // Of the first attempt and of doubles: since the command was typed.
  NodeIndex node = 0;
  bool signed_again = false;  // With a signature of its own moment, not with the first one's.

  bool operator==(const Delivery&) const = default;
};

struct Command {
  Time at{};
  std::uint64_t trigger = 0;  // Slack's name for it; unique in the plan.
  std::string user;
  std::string channel;
  std::string text;                  // Behind "/ir", or what the button says.
  std::vector<Delivery> attempts;    // One after the other, while there is no answer.
  std::vector<Delivery> duplicates;  // Whatever is answered.
  // A press of the button `text` of the board, as it was so long before; absent where it was typed.
  std::optional<Duration> board_age = {};

  bool operator==(const Command&) const = default;
};

struct Fault {
  FaultKind kind = FaultKind::kCrash;
  Time at{};
  Duration lasts{};
  std::vector<NodeIndex> nodes;
  std::uint64_t amount = 0;  // What the kind makes of it (simulation/cluster/nemesis.cc).
  std::uint64_t salt = 0;    // Draws of its own.

  bool operator==(const Fault&) const = default;
};

enum class OperatorAction {
  kInvite,       // A token, for `about`.
  kJoin,         // On the machine `about`, with the token that was made for `token`.
  kDrain,        // The peer `about`.
  kActivate,     // The same, to take that back.
  kRemove,       // For ever, once others have all that it has.
  kForceRemove,  // The same, whatever only it has.
  kGrant,        // A token for the admin `about`.
  kRevoke,       // For ever.
  kUseToken,     // With that admin's token, at one peer.
  kForget,       // What lies in the channel `about`.
  kExport,       // All that a peer has, into the file `about`.
  kImport,       // That file, as it was written last.
};

[[nodiscard]] inline bool is_about_machine(OperatorAction kind) {
  return kind >= OperatorAction::kJoin && kind <= OperatorAction::kForceRemove;
}

// What an operator types.
struct OperatorStep {
  OperatorAction kind = OperatorAction::kInvite;
  Time at{};
  std::string subject;
  std::string token;             // Of kJoin; else empty.
  std::vector<NodeIndex> peers;  // Asked one after the other, and over again, until one does it.

  bool operator==(const OperatorStep&) const = default;
};

struct OperatorActionInfo {
  OperatorAction kind;
  std::string_view name;         // In plans.
  std::string_view description;  // "{about}" and "{token}" stand for what they are.
};
[[nodiscard]] std::span<const OperatorActionInfo> all_operator_actions();

// How kBroken breaks: its amount says which (simulation/cluster/nemesis.cc).
inline constexpr std::uint64_t kBrokenModes = 5;
inline constexpr std::uint64_t kBrokenGone = 0;
inline constexpr std::uint64_t kBrokenHung = 1;
// Gone for good in the middle of what they tell the others, all of which were parted before.
inline constexpr std::uint64_t kBrokenGoneWhileSending = 4;

// Whether it takes nodes away for good, and not only what they say or hear.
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
  std::string emoji{};  // Of a status or a pair. "default" names the default pair.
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

enum class PagingAction { kFire, kTrigger, kResolve, kBeat, kStart, kEnd };

// A group of alerts, an event with a key, a heartbeat, or a request about a maintenance window.
struct PagingStep {
  PagingAction action = PagingAction::kFire;
  Time at{};
  std::string name{};                // Of the group, the key, the heartbeat or the window.
  std::vector<NodeIndex> peers{};    // Asked in turn, until one serves the request.
  std::vector<std::string> zones{};  // Of the alerts, or those that the window covers.
  Duration lasts{};                  // Of a window. Fractions of a second are dropped.
  Duration delay{};                  // Until a window begins.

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

// "a, c"
[[nodiscard]] std::string names_of(const std::vector<NodeIndex>& nodes);

// What happens, in words, without the time.
[[nodiscard]] std::string description_of(const Fault& fault);
[[nodiscard]] std::string description_of(const Command& command);
[[nodiscard]] std::string description_of(const OperatorStep& step);

[[nodiscard]] std::string to_text(const Plan& plan);
[[nodiscard]] crdt::Result<Plan> parse_plan(std::string_view text);

// What happens in it: commands, their second deliveries, orders, workload steps and faults.
[[nodiscard]] std::size_t events_of(const Plan& plan);

}  // namespace simulation
