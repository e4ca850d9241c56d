#include "simulation/plan/models.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "simulation/core/random_stream.h"

namespace simulation {
namespace {

constexpr Duration kModelStepEvery = 6s;
constexpr Duration kBackFillTakes = 4ms;  // Two slices of work.
constexpr std::size_t kModelAttempts = 3;

// The choices for a definition. A run begins on 2026-09-21 at 14:13:20 UTC, so at +09:45 a day
// ends after 100 s. No two fields make more groups than a result can have.
constexpr std::string_view kDefinitionParts = R"json({
  "kinds": [
    {"events": "*", "measures": ["since_declared", "task_age"]},
    {"events": "task.*", "measures": ["task_age"]},
    {"events": ["task.added", "task.finished", "task.assigned"], "measures": ["task_age"]}],
  "incident_kinds": [
    {"events": "incident.*", "measures": ["since_declared"]},
    {"events": ["incident.acknowledged", "incident.resolved"],
     "measures": ["since_declared", "since_started"]},
    {"events": "phase.ended", "measures": ["duration"]},
    {"events": ["phase.ended", "incident.acknowledged"],
     "measures": ["duration", "since_declared"]}],
  "fields": ["severity", "person", "day", "type", "phase", "actor", "value", "incident",
             "workspace", "hour", "week", "month"],
  "distinct": ["task", "person", "incident", "value"],
  "functions": ["sum", "min", "max", "mean", "median", "p0", "p90", "p100"],
  "filters": [{"severity": ["SEV1", "3", ""]}, {"phase": ["Investigating", ""]},
              {"person": ["U1", "U2", "UI1", "UI2"]}, {"since": "2026-09-22"},
              {"until": "2026-09-21", "value": ["", "done", "monitoring"]}],
  "offsets": ["+09:45", "+09:45", "-03:15"]
})json";

class ModelOperators {
 public:
  explicit ModelOperators(const Options& options) : options_(options) {}

  std::vector<ModelStep> draw(const std::vector<Fault>& faults) {
    using enum ModelAction;
    const std::vector<ModelAction> actions{kApply, kApply, kApply, kDelete, kReplay,
                                           kShow,  kShow,  kShow,  kShow,   kShow};
    for (Time at = random_.exponential(kModelStepEvery); at < options_.length;
         at += random_.exponential(kModelStepEvery)) {
      const ModelAction action = random_.pick(actions);
      const bool built_in = (action == kShow || action == kReplay) && random_.chance(1, 5);
      const std::string name = built_in ? "stats" : draw_name();
      add(action, at, name, random_.below(options_.nodes));
    }
    for (const Fault& fault : faults) aim_at(fault);
    std::erase_if(steps_, [&](const ModelStep& step) { return step.at >= options_.length; });
    std::ranges::stable_sort(steps_, {}, &ModelStep::at);
    return std::move(steps_);
  }

 private:
  void aim_at(const Fault& fault) {
    if (is_about_slack(fault.kind)) return;
    const std::string name = draw_name();
    const NodeIndex node = random_.pick(fault.nodes);
    const auto during = [&] { return fault.at + random_.between(0us, fault.lasts); };
    if (crashes_nodes(fault.kind)) {
      const Time at = std::max(0us, fault.at - random_.between(0us, kBackFillTakes));
      add(ModelAction::kApply, at, name, node);
    } else if (is_partition(fault.kind)) {
      add(ModelAction::kApply, during(), name, node);
      NodeIndex other = 0;
      while (std::ranges::contains(fault.nodes, other)) ++other;
      if (random_.chance(1, 2)) add(ModelAction::kApply, during(), name, other);
    }
    add(ModelAction::kShow, during(), name, node);
    // While the node catches up.
    add(ModelAction::kShow, fault.at + fault.lasts + random_.between(0s, 3s), name, node);
  }

  void add(ModelAction action, Time at, const std::string& name, NodeIndex node) {
    ModelStep step{action, at, name, {}};
    for (std::size_t i = 0; i < kModelAttempts; ++i) {
      step.peers.push_back((node + i) % options_.nodes);
    }
    if (action == ModelAction::kApply) step.definition = draw_definition().dump();
    steps_.push_back(std::move(step));
  }

  std::string draw_name() { return 'm' + std::to_string(1 + random_.below(options_.models)); }

  const nlohmann::json& pick(const nlohmann::json& list) {
    return list[random_.below(list.size())];
  }

  nlohmann::json draw_definition() {
    static const nlohmann::json kParts = nlohmann::json::parse(kDefinitionParts);
    const bool of_incidents = options_.incidents > 0 && random_.chance(2, 3);
    const nlohmann::json& kind = pick(kParts[of_incidents ? "incident_kinds" : "kinds"]);
    std::set<std::string> aggregates{"count"};
    aggregates.insert("distinct(" + pick(kParts["distinct"]).get<std::string>() + ')');
    for (int i = 0; i < 4; ++i) {
      const auto function = pick(kParts["functions"]).get<std::string>();
      aggregates.insert(function + '(' + pick(kind["measures"]).get<std::string>() + ')');
    }
    nlohmann::json definition{{"events", kind["events"]}, {"aggregate", aggregates}};
    std::set<std::string> fields;
    for (std::uint64_t left = random_.below(3); left > 0; --left) {
      fields.insert(pick(kParts["fields"]).get<std::string>());
    }
    if (!fields.empty()) definition["group_by"] = fields;
    if (random_.chance(1, 3)) definition["filter"] = pick(kParts["filters"]);
    if (random_.chance(2, 3)) definition["utc_offset"] = pick(kParts["offsets"]);
    return definition;
  }

  const Options& options_;
  RandomStream random_{options_.seed, "model steps"};
  std::vector<ModelStep> steps_;
};

}  // namespace

void add_models_by_chance(Options& options) {
  RandomStream random(options.seed, "models");
  if (random.chance(1, 3) || options.incidents > 0) options.models = random.between(1, 4);
}

std::vector<ModelStep> draw_model_steps(const Options& options, const std::vector<Fault>& faults) {
  return options.models == 0 ? std::vector<ModelStep>() : ModelOperators(options).draw(faults);
}

std::string description_of(const ModelStep& step) {
  return "an operator asks " + names_of(step.peers) + " to " + std::string(name_of(step.action)) +
         " the model " + step.name + (step.definition.empty() ? "" : ": " + step.definition);
}

}  // namespace simulation
