#include "slack/domain/alert/silent_routes.h"

#include <algorithm>
#include <vector>

#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/model/self_alerts.h"

namespace slack::alerts {
namespace {

// Returns the condition of the rule or the route that silences the alert, or nullptr.
const oncall::Matcher* silencing_match(const AlertConfig& config, const Labels& labels,
                                       const std::string& service) {
  const Routing routing = config.route(labels, service);
  if (!routing.silence || routing.silence->reason != Silence::Reason::kConfigured ||
      routing.on_trial)
    return nullptr;
  if (const auto position = config.rules.position_for(labels)) {
    const Rule& rule = config.rules.rules[*position];
    if (rule.ignore || !rule.notifies) return &rule.match;
  }
  const oncall::Service* owner = config.service(routing.service);
  return owner != nullptr && routing.route ? &owner->routes[*routing.route].match : nullptr;
}

// Returns labels that match the plain patterns.
Labels example_for(const oncall::Matcher& match) {
  Labels labels;
  for (const auto& [name, patterns] : match.patterns) {
    std::string value = patterns.empty() ? "" : patterns.front();
    std::ranges::replace(value, '*', 'x');
    if (!value.empty()) labels.emplace(name, std::move(value));
  }
  return labels;
}

// Returns the usual word that is silent where the condition pages for a severity's name, or "".
std::string_view silent_word(const AlertConfig& config, const oncall::Matcher& match,
                             const std::string& service) {
  const Settings& settings = config.settings;
  Labels labels = example_for(match);
  const Severity* named = find_severity(settings, std::string(label_value(labels, "severity")));
  if (named == nullptr || !config.route(labels, service).rings()) return {};
  const auto words = severity_words_at(settings.severity_position(named->name));
  if (words.empty()) return {};
  set_label(labels, "severity", std::string(words.front()));
  const oncall::Matcher* silencing = silencing_match(config, labels, service);
  return silencing != nullptr && !silencing->patterns.contains("severity") ? words.front() : "";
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

Findings review_severity_words(const AlertConfig& config, const std::string& service) {
  Findings findings;
  const auto review = [&](const oncall::Matcher& match, const std::string& entry) {
    const std::string_view word = silent_word(config, match, service);
    if (word.empty()) return;
    const std::string name = quote_typed(label_value(example_for(match), "severity"));
    findings.push_back(
        {"silent-severity-word",
         crdt::concat(entry, " pages for the severity label ", name, ", but an alert that says \"",
                      word, "\", as most monitors do, pages nobody"),
         crdt::concat("List both words, as in `severity: [", name, ", ", word, "]`"), false});
  };
  if (const oncall::Service* owner = config.service(service)) {
    for (std::size_t i = 0; i < owner->routes.size(); ++i)
      review(owner->routes[i].match,
             crdt::concat("services.", service, ".routes[", std::to_string(i), "]"));
    return findings;
  }
  for (std::size_t i = 0; i < config.rules.rules.size(); ++i) {
    if (!is_for_self_alerts(config.rules.rules[i]))
      review(config.rules.rules[i].match, "alerts.rules[" + std::to_string(i) + ']');
  }
  return findings;
}

}  // namespace slack::alerts
