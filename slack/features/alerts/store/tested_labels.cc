#include "slack/features/alerts/store/tested_labels.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <vector>

#include "slack/base/text/ascii.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features/alerts/formats/salvage.h"

namespace slack::alerts {
namespace {

class LabelRestorer {
 public:
  LabelRestorer(const Labels& whole, Labels& kept) : kept_(kept) {
    for (const auto& label : whole) by_name_[to_lower(label.first)].push_back({label});
  }

  // Adds the first value that `is_wanted` accepts, unless it accepts the kept labels.
  void restore(std::string_view name, const std::function<bool(const Labels&)>& is_wanted) {
    if (is_wanted(kept_)) return;
    const std::vector<Labels>& values = by_name_[to_lower(name)];
    const auto found = std::ranges::find_if(values, is_wanted);
    if (found == values.end()) return;
    const Labels cut = limited_labels(*found);
    std::erase_if(kept_, [&](const auto& label) { return std::ranges::contains(cut, label); });
    kept_.insert(*found->begin());
  }

  // A condition can also ask whether the label exists.
  void restore_name(std::string_view name) {
    const std::vector<Labels>& values = by_name_[to_lower(name)];
    if (!values.empty() && label_value(kept_, name).empty())
      kept_.merge(limited_labels(values.front()));
  }

  void restore(const LabelPatterns& patterns) {
    for (const auto& condition : patterns) {
      const LabelPatterns one{condition};
      restore_name(condition.first);
      restore(condition.first, [&](const Labels& labels) { return matches_labels(one, labels); });
    }
  }

  void restore(const oncall::Matcher& matcher) {
    restore(matcher.patterns);
    for (const oncall::LabelTest& test : matcher.tests) {
      restore_name(test.label);
      restore(test.label,
              [&](const Labels& labels) { return test.holds(labels) != test.is_negated; });
    }
  }

 private:
  Labels& kept_;
  std::map<std::string, std::vector<Labels>> by_name_;  // In lower case. Each value by itself.
};

// Each hidden value replaces the redacted or cut one that stands for it.
Labels true_labels_of(const AlertEvent& event, std::string_view source) {
  Labels samples;
  for (const auto& [name, value] : event.hidden_labels)
    add_label(samples, name, sample_of_text(value));
  samples = printable_labels(std::move(samples));
  const std::set<Labels::value_type> replaced(samples.begin(), samples.end());
  Labels labels = whole_labels_of(event, source);
  std::erase_if(labels, [&](const auto& label) { return replaced.contains(label); });
  labels.merge(printable_labels(event.hidden_labels));
  return labels;
}

}  // namespace

void restore_privacy(const Rules& rules, const Labels& whole, Labels& kept) {
  if (rules.rule_for(kept).is_private || !rules.rule_for(whole).is_private) return;
  LabelRestorer restorer(whole, kept);
  std::set<std::string> tested{"integration", "severity", kOtherBytesLabel};
  for (const Rule& rule : rules.rules) {
    restorer.restore(rule.match);
    for (const auto& condition : rule.match.patterns) tested.insert(to_lower(condition.first));
    for (const oncall::LabelTest& test : rule.match.tests) tested.insert(to_lower(test.label));
  }
  if (rules.rule_for(kept).is_private) return;
  // One value for each condition is not enough if a cut value matches where the whole does not.
  const auto is_tested = [&](const auto& label) { return tested.contains(to_lower(label.first)); };
  std::erase_if(kept, is_tested);
  for (const auto& label : whole) {
    if (is_tested(label)) kept.insert(label);
  }
}

Alert alert_to_route(const Intake& intake, const AlertEvent& event, std::string_view source) {
  Alert alert = alert_of(event, source);
  const Labels whole = true_labels_of(event, source);
  if (whole == alert.labels) return alert;
  const AlertConfig& config = intake.config;
  LabelRestorer restorer(whole, alert.labels);
  // Pages show these.
  for (const char* name : {"instance", "pod", "node", "host", "service"})
    restorer.restore_name(name);
  const Severity* highest = severity_for(config.settings, {}, whole);
  restorer.restore("severity", [&](const Labels& labels) {
    return severity_for(config.settings, {}, labels) == highest;
  });
  for (const Rule& rule : config.rules.rules) {
    restorer.restore(rule.match);
    restorer.restore(rule.service_label, [&](const Labels& labels) {
      return std::ranges::any_of(
          label_values(labels, rule.service_label),
          [&](std::string_view value) { return config.service(to_lower(value)) != nullptr; });
    });
  }
  for (const auto& [name, service] : config.services) {
    for (const oncall::ServiceRoute& route : service.routes) restorer.restore(route.match);
    for (const std::string& label : service.group_by.value_or(std::set<std::string>()))
      restorer.restore_name(label);
  }
  const oncall::Maintenance maintenance(oncall::view_of(intake.recording.context),
                                        config.maintenance, config.renames);
  for (const oncall::Window& window : maintenance.windows()) restorer.restore(window.match);
  restore_privacy(config.rules, whole, alert.labels);
  return alert;
}

}  // namespace slack::alerts
