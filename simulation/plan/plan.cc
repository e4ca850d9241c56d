#include "simulation/plan/plan.h"

#include <algorithm>

#include "simulation/core/random_stream.h"
#include "simulation/plan/alerts.h"
#include "simulation/plan/commands.h"
#include "simulation/plan/incidents.h"
#include "simulation/plan/models.h"
#include "simulation/plan/operator_steps.h"
#include "simulation/plan/paging.h"
#include "simulation/plan/personas.h"

namespace simulation {
namespace {

constexpr Duration kFaultMin = 1s;
constexpr Duration kFaultMax = 40s;
constexpr Duration kFaultTail = 2s;  // The last fault begins at least this long before the end.
constexpr Duration kSlackFaultEvery = 2min;
constexpr Duration kSlackDownMean = 3min;
constexpr Duration kSlackDownMax = 1h;
constexpr Duration kMoveEvery = 90s;
constexpr Duration kNextFaultWithin = 3s;  // Links are redialled within 2 s.

std::vector<NodeIndex> draw_nodes(RandomStream& random, std::uint64_t nodes, std::uint64_t count) {
  std::vector<NodeIndex> all;
  for (NodeIndex node = 0; node < nodes; ++node) all.push_back(node);
  random.shuffle(all);
  all.resize(std::min<std::uint64_t>(count, nodes));
  std::sort(all.begin(), all.end());
  return all;
}

// Returns how many nodes the fault affects: one side of a partition, or one or two nodes.
std::uint64_t draw_count(RandomStream& random, FaultKind kind, std::uint64_t nodes) {
  if (kind == FaultKind::kAllDown || kind == FaultKind::kRing) return nodes;
  if (is_partition(kind)) return random.between(1, std::max<std::uint64_t>(1, nodes - 1));
  return random.chance(1, 4) ? 2 : 1;
}

Fault draw_fault(RandomStream& random, const std::vector<FaultKind>& kinds, const Options& options,
                 Time at) {
  Fault fault;
  fault.kind = random.pick(kinds);
  fault.at = at;
  fault.lasts = std::min(random.between(kFaultMin, kFaultMax), options.length - at);
  fault.nodes = draw_nodes(random, options.nodes, draw_count(random, fault.kind, options.nodes));
  fault.amount = random.below(1'000);
  fault.salt = random.next() >> 16;
  return fault;
}

// Uses a separate random stream, so that the other faults do not depend on these.
std::vector<Fault> draw_slack_faults(const Options& options) {
  RandomStream random(options.seed, "slack faults");
  std::vector<FaultKind> kinds(options.faults.begin(), options.faults.end());
  std::erase_if(kinds, [](FaultKind kind) { return !is_about_slack(kind); });
  std::vector<Fault> faults;
  if (kinds.empty() || options.slack_calls == 0) return faults;
  for (Time at = random.exponential(kSlackFaultEvery); at < options.length;
       at += random.exponential(kSlackFaultEvery)) {
    Fault fault;
    fault.kind = random.pick(kinds);
    fault.at = at;
    const bool down = fault.kind == FaultKind::kSlackDown;
    const Duration lasts = random.exponential(down ? kSlackDownMean : kFaultMax);
    fault.lasts = std::min({lasts, kSlackDownMax, options.length - at});
    const std::uint64_t count =
        random.chance(1, 2) ? options.nodes : random.between(1, options.nodes);
    fault.nodes = draw_nodes(random, options.nodes, count);
    fault.amount = random.below(1'000);
    faults.push_back(std::move(fault));
  }
  return faults;
}

// Uses a separate random stream, so that adding moves to a run leaves its other faults in place.
std::vector<Fault> draw_moves(const Options& options) {
  std::vector<Fault> faults;
  if (!options.faults.contains(FaultKind::kMove)) return faults;
  RandomStream random(options.seed, "moves");
  for (Time at = random.between(0us, std::min(kMoveEvery, options.length / 2)); at < options.length;
       at += random.exponential(kMoveEvery)) {
    Fault fault = draw_fault(random, {FaultKind::kMove}, options, at);
    if (random.chance(1, 2)) fault.nodes = draw_nodes(random, options.nodes, options.nodes);
    faults.push_back(std::move(fault));
  }
  return faults;
}

std::vector<Fault> draw_faults(const Options& options) {
  RandomStream random(options.seed, "faults");
  std::vector<FaultKind> kinds(options.faults.begin(), options.faults.end());
  std::erase_if(kinds, is_about_slack);
  const bool may_break = std::erase(kinds, FaultKind::kBroken) > 0;
  std::erase(kinds, FaultKind::kDuringJoin);  // Drawn with the joins.
  std::erase(kinds, FaultKind::kMove);
  std::vector<Fault> faults;
  const Time end = options.length - kFaultTail;
  for (Time at = random.exponential(options.fault_every); at < end && !kinds.empty();
       at += random.exponential(options.fault_every)) {
    faults.push_back(draw_fault(random, kinds, options, at));
    const Time over = at + faults.back().lasts + random.between(0us, kNextFaultWithin);
    // Sometimes a second fault follows at once, and interrupts the scans of the recovery.
    if (over >= end || !random.chance(1, 4)) continue;
    faults.push_back(draw_fault(random, kinds, options, over));
  }
  for (Fault& fault : draw_slack_faults(options)) faults.push_back(std::move(fault));
  for (Fault& fault : draw_moves(options)) faults.push_back(std::move(fault));
  std::stable_sort(faults.begin(), faults.end(),
                   [](const Fault& a, const Fault& b) { return a.at < b.at; });
  const std::uint64_t minority = (options.nodes - 1) / 2;
  if (may_break && minority > 0) {
    const std::uint64_t count = random.between(1, minority);
    faults.push_back({FaultKind::kBroken, options.length, 0us,
                      draw_nodes(random, options.nodes, count), random.below(kBrokenModes),
                      random.next() >> 16});
  }
  return faults;
}

std::string with_nodes(std::string_view description, const std::vector<NodeIndex>& nodes) {
  constexpr std::string_view kPlace = "{nodes}";
  std::string text(description);
  const std::size_t at = text.find(kPlace);
  if (at != std::string::npos) text.replace(at, kPlace.size(), names_of(nodes));
  return text;
}

}  // namespace

Plan draw_plan(const Options& options) {
  Plan plan{options, draw_commands(options), draw_faults(options)};
  plan.personas = draw_persona_steps(options, plan.faults);
  plan.incidents = draw_incident_steps(options);
  if (options.members > 0) draw_operator_steps(plan);
  plan.models = draw_model_steps(options, plan.faults);
  plan.alerts = draw_alert_steps(options, plan.faults);
  plan.paging = draw_paging_steps(options, plan.faults);
  return plan;
}

bool stops_nodes_permanently(const Fault& fault) {
  const std::uint64_t mode = fault.amount % kBrokenModes;
  return fault.kind == FaultKind::kBroken &&
         (mode == kBrokenGone || mode == kBrokenHung || mode == kBrokenGoneWhileSending);
}

std::string names_of(const std::vector<NodeIndex>& nodes) {
  std::string text;
  for (const NodeIndex node : nodes) {
    text.append(text.empty() ? "" : ", ").push_back(letter_of(node));
  }
  return text;
}

std::string description_of(const Fault& fault) {
  std::string text = with_nodes(info_of(fault.kind).description, fault.nodes);
  if (fault.kind != FaultKind::kBroken) text += ", for " + to_text(fault.lasts);
  return text;
}

std::string description_of(const Command& command) {
  std::string text = command.user + " in " + command.channel;
  if (command.board_age) {
    text += " presses \"" + command.text + "\" on the board as it was " +
            to_text(*command.board_age) + " before";
  } else {
    text += " types \"/ir " + command.text + '"';
  }
  if (!command.attempts.empty()) {
    const Delivery& first = command.attempts.front();
    text.append(", sent to ").push_back(letter_of(first.node));
    if (first.after > 0us) text += " and there only " + to_text(first.after) + " later";
  }
  return text;
}

std::size_t command_count(const Plan& plan) {
  std::size_t count = plan.commands.size() + plan.incidents.size() + plan.operator_steps.size() +
                      plan.models.size();
  for (const PersonaStep& step : plan.personas) count += info_of(step.action).is_request ? 1 : 0;
  for (const AlertStep& step : plan.alerts) count += step.action != AlertAction::kDeliver ? 1 : 0;
  for (const PagingStep& step : plan.paging) {
    count += step.action >= PagingAction::kAnswer && !is_provider_fault(step.action) ? 1 : 0;
  }
  return count;
}

std::size_t events_of(const Plan& plan) {
  std::size_t events = 0;
  for_each_step_list([&](auto list) { events += (plan.*list).size(); });
  for (const Command& command : plan.commands) events += command.duplicates.size();
  for (const Command& step : plan.incidents) events += step.duplicates.size();
  return events;
}

}  // namespace simulation
