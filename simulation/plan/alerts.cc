#include "simulation/plan/alerts.h"

#include <algorithm>
#include <map>
#include <sstream>

#include "crdt/base/parse_integer.h"
#include "simulation/core/random_stream.h"
#include "simulation/plan/incidents.h"

namespace simulation {
namespace {

constexpr Duration kAlertStepEvery = 7s;      // In one group. A fault lasts for several steps.
constexpr Duration kAlertRepeatMax = 60s;     // Longer than a fault, so some repeats are stale.
constexpr std::uint64_t kAlertInstances = 3;  // Few, so that alerts fire again.
constexpr std::size_t kAlertAttempts = 3;

class AlertGroupPlanner {
 public:
  AlertGroupPlanner(const Options& options, std::uint64_t index, std::vector<AlertStep>& steps)
      : options_(options),
        random_(options.seed, "alert steps", index),
        group_('g' + std::to_string(index + 1)),
        steps_(steps) {}

  void draw() {
    for (Time at = 2s + random_.exponential(kAlertStepEvery); at < options_.length;
         at += 1s + random_.exponential(kAlertStepEvery)) {
      const std::string key = group_ + 'k' + std::to_string(at / 1s);
      const std::uint64_t choice = random_.below(10);
      if (choice < 6) {
        add_with_repeats(AlertAction::kDeliver, at, toggle_an_alert(at / 1s));
      } else if (choice < 8) {
        add(choice == 6 || random_.chance(1, 2) ? AlertAction::kResolve : AlertAction::kRename, at,
            key);
      } else {
        add_with_repeats(AlertAction::kAdd, at, key);
      }
    }
  }

  // Both sides of the partition get the group's first alert, and one side works on its incident.
  // Any peer may get the next change.
  void draw_during(const Fault& cut) {
    NodeIndex outside = 0;
    while (std::ranges::contains(cut.nodes, outside)) ++outside;
    const NodeIndex inside = random_.pick(cut.nodes);
    const Time first = cut.at + random_.between(0us, cut.lasts / 2);
    const auto later = [&] { return first + 1s + random_.between(0us, cut.lasts / 2); };
    const std::string alerts = toggle_an_alert(first / 1s);
    add(AlertAction::kDeliver, first, alerts, inside);
    add(AlertAction::kDeliver, later(), alerts, outside);
    const auto action =
        random_.pick(std::vector{AlertAction::kResolve, AlertAction::kRename, AlertAction::kAdd});
    add(action, later(), group_ + 'k', inside);
    const Time next = later();
    add(AlertAction::kDeliver, next, toggle_an_alert(next / 1s));
  }

 private:
  // As in Alertmanager, a delivery has all firing alerts, and a resolved one appears only once.
  std::string toggle_an_alert(std::int64_t second) {
    const std::string changed = "web" + std::to_string(random_.below(kAlertInstances));
    const bool fires = firing_.emplace(changed, second).second;
    std::string text;
    for (const auto& [instance, start] : firing_) {
      text.append(text.empty() ? "" : " ").append(instance).append("@") += std::to_string(start);
      if (!fires && instance == changed) text.append("-") += std::to_string(second);
    }
    if (!fires) firing_.erase(changed);
    return text;
  }

  void add_with_repeats(AlertAction action, Time at, const std::string& text) {
    add(action, at, text);
    for (std::uint64_t left = random_.below(3); left > 0; --left) {
      add(action, at + random_.between(0us, random_.chance(2, 3) ? Duration(2ms) : kAlertRepeatMax),
          text);
    }
  }

  void add(AlertAction action, Time at, const std::string& text,
           std::optional<NodeIndex> peer = {}) {
    if (at >= options_.length) return;
    AlertStep step{action, at, group_, {}, text};
    const NodeIndex first = peer ? *peer : random_.below(options_.nodes);
    for (std::size_t i = 0; i < kAlertAttempts; ++i) {
      step.peers.push_back((first + i) % options_.nodes);
    }
    steps_.push_back(std::move(step));
  }

  const Options& options_;
  RandomStream random_;
  std::string group_;
  std::vector<AlertStep>& steps_;
  std::map<std::string, std::int64_t> firing_;  // The start of each instance's alert.
};

}  // namespace

std::optional<std::vector<PlannedAlert>> parse_planned_alerts(std::string_view text) {
  std::vector<PlannedAlert> alerts;
  std::istringstream words{std::string(text)};
  for (std::string word; words >> word;) {
    const std::size_t at = word.find('@');
    if (at == std::string::npos) return std::nullopt;
    const std::string times = word.substr(at + 1);
    const std::size_t dash = times.find('-');
    const auto start = crdt::parse_integer<std::uint32_t>(times.substr(0, dash));
    const auto end = crdt::parse_integer<std::uint32_t>(times.substr(dash + 1));
    if (!start || !end) return std::nullopt;
    alerts.push_back({word.substr(0, at), *start});
    if (dash != std::string::npos) alerts.back().end = *end;
  }
  return alerts;
}

void add_alerts_by_chance(Options& options) {
  RandomStream random(options.seed, "alerts");
  if (options.members + options.personas + options.incidents > 0 || !random.chance(1, 7)) return;
  options.alerts = random.between(2, 4);
  focus_on_alerts(options);
}

void focus_on_alerts(Options& options) {
  focus_on_incidents(options);
  for (const FaultKind kind :
       {FaultKind::kWipe, FaultKind::kStoreRollback, FaultKind::kClone, FaultKind::kLyingDisk}) {
    options.faults.erase(kind);
  }
  options.members = 0;
}

std::vector<AlertStep> draw_alert_steps(const Options& options, const std::vector<Fault>& faults) {
  if (options.alerts == 0) return {};
  std::vector<AlertStep> steps;
  for (std::uint64_t i = 0; i < options.alerts; ++i) AlertGroupPlanner(options, i, steps).draw();
  std::uint64_t index = options.alerts;
  for (const Fault& fault : faults) {
    if (is_partition(fault.kind)) AlertGroupPlanner(options, index++, steps).draw_during(fault);
  }
  std::ranges::stable_sort(steps, {}, &AlertStep::at);
  return steps;
}

std::string description_of(const AlertStep& step) {
  const std::string peers = names_of(step.peers);
  if (step.action == AlertAction::kDeliver) {
    return "Alertmanager sends " + step.group + " to " + peers + ": " + step.text;
  }
  return "a responder asks " + peers + " to " + std::string(name_of(step.action)) +
         (step.action == AlertAction::kAdd ? " a task to" : "") + " the incident of " + step.group +
         ", with the key " + step.text;
}

}  // namespace simulation
