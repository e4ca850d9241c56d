#include "slack/features/alerts/store/tested_labels.h"

#include <algorithm>
#include <functional>
#include <map>
#include <vector>

#include "slack/base/text/ascii.h"
#include "slack/domain/oncall/setup.h"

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
    std::erase_if(kept_, [&](const auto& label) { return std::ranges::count(cut, label) > 0; });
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

}  // namespace

Alert alert_to_route(const Intake& intake, const AlertEvent& event, std::string_view source) {
  Alert alert = alert_of(event, source);
  Labels whole = whole_labels_of(event, source);
  whole.merge(printable_labels(event.hidden_labels));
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
  return alert;
}

}  // namespace slack::alerts
