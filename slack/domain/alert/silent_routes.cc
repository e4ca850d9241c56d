#include "slack/domain/alert/silent_routes.h"

#include <algorithm>

namespace slack::alerts {
namespace {

// Returns the condition of the rule or the route that silences the alert, or nullptr.
const oncall::Matcher* silencing_match(const AlertConfig& config, const Labels& labels,
                                       const std::string& service) {
  const Routing routing = config.route(labels, service);
  if (!routing.silence || routing.silence->reason != Silence::Reason::kConfigured ||
      routing.on_trial)
    return nullptr;
  if (const auto position = config.rule_for(labels, service).position) {
    const Rule& rule = config.rules.rules[*position];
    if (rule.ignore || !rule.notifies) return &rule.match;
  }
  const oncall::Service* owner = config.service(routing.service);
  return owner != nullptr && routing.route ? &owner->routes[*routing.route].match : nullptr;
}

}  // namespace

bool is_silent_for_lack_of_labels(const AlertConfig& config, const Labels& labels,
                                  const std::string& service) {
  const oncall::Matcher* match = silencing_match(config, labels, service);
  const auto is_absent = [&](const oncall::LabelTest& test) {
    return label_values(labels, test.label).empty();
  };
  return match != nullptr && match->patterns.empty() &&
         std::ranges::all_of(match->tests, is_absent) &&
         config.is_urgent({}, severity_for(config.settings, {}, labels));
}

}  // namespace slack::alerts
