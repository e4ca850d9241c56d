#include "slack/domain/alert/coverage.h"
#include "slack/runtime/feature/shared_config.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/model/heartbeat_keys.h"
#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/alert/silent_routes.h"
#include "slack/domain/oncall/references.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/token_service.h"

namespace slack::alerts {
namespace {

// Returns why a page for `target` would reach nobody, as the end of a sentence, or "".
std::string dead_end(const std::string& target, oncall::OnCallSetup& setup) {
  if (!setup.policy_for(target)) return "there is no such policy";
  return setup.reaches_anyone(target) ? "" : "none of its steps has anyone to notify now";
}

std::string consequence(const AlertConfig& config, oncall::OnCallSetup& setup) {
  const std::string fallback = config.safeguards.fallback_target();
  if (fallback == oncall::kOperatorsTarget)
    return setup.reaches_anyone(fallback) ? "Only the operators are paged" : "Nobody is paged";
  return fallback.empty() ? "Nobody is paged" : "The fallback " + fallback + " is paged instead";
}

// Whether the alert should page, and only the fallback could take it.
bool is_unrouted(const Routing& routing) {
  return routing.lacks_route() || (routing.policies.empty() && !routing.silence);
}

// Returns the severity condition of a rule, or nullptr.
const std::vector<std::string>* severity_patterns(const Rule& rule) {
  const auto found = std::ranges::find_if(rule.match.patterns, [](const auto& condition) {
    return equal_ignoring_case(condition.first, "severity");
  });
  return found == rule.match.patterns.end() ? nullptr : &found->second;
}

// Whether the rule can take an alert that then has this severity.
bool can_have(const Rule& rule, const Severity& severity, const Settings& settings) {
  if (const Severity* own = find_severity(settings, rule.severity)) return own == &severity;
  const std::vector<std::string>* patterns = severity_patterns(rule);
  return patterns == nullptr || std::ranges::any_of(*patterns, [&](const std::string& pattern) {
           return pattern.contains('*') ||
                  severity_for(settings, {}, {{"severity", pattern}}) == &severity;
         });
}

std::string abridged_names(std::vector<std::string> names) {
  constexpr std::size_t kNamedMax = 10;
  if (const std::size_t count = names.size(); count > kNamedMax) {
    names.resize(kNamedMax);
    names.push_back("and " + std::to_string(count - kNamedMax) + " more");
  }
  return comma_list(names);
}

// Whether alerts arrive without a service. Only those need a rule or a severity that pages.
enum class OtherAlerts { kNone, kPossible, kExpected };

class RouteReview {
 public:
  RouteReview(const AlertConfig& config, oncall::OnCallSetup& setup, Findings& findings)
      : config_(config), setup_(setup), settings_(config.settings), findings_(findings) {}

  void review_targets(work::Steps& steps) {
    oncall::visit_references(steps, setup_.reader(), [this](const oncall::Reference& one) {
      if (!one.is_target()) return;
      std::vector<std::string>& causes = routes_[config_.renames.present_target(one.name)];
      if (causes.empty() || causes.back() != one.holder()) causes.push_back(one.holder());
    });
    steps.for_each([this] { return routes_; },
                   [this](const auto& route) {
                     if (oncall::is_concerned_target(setup_.reader(), route.first))
                       review_target(route.first, route.second);
                   });
    steps.for_each(
        [this] { return quiet_policies(); },
        [this](const std::string& name) {
          if (oncall::is_concerned_target(setup_.reader(), name) && takes_only_urgent_pages(name))
            only_urgent_.push_back(name);
        });
  }

  void finish(bool has_unrouted_alert) {
    for (const auto& [name, service] : config_.services) {
      if (setup_.reader().is_concerned(oncall::kServiceKeys, name)) review_service(name, service);
    }
    review_trials();
    review_quiet_pages();
    const OtherAlerts others = review_senders();
    review_silent_heartbeats();
    if (!routes_.empty() || !setup_.names(oncall::kPolicyKeys).empty()) {
      review_unrouted_heartbeats();
      const bool is_unexplained = has_unrouted_alert && unrouted_heartbeats_.empty();
      review_severities(is_unexplained ? OtherAlerts::kExpected : others);
    }
    if (!routes_.empty() && config_.safeguards.fallback.empty() &&
        !setup_.reaches_anyone(config_.safeguards.fallback_target())) {
      findings_.push_back(
          {"no-fallback",
           "There is no fallback, so nobody else is paged when an urgent alert goes unanswered or "
           "has no route",
           "Choose one under Settings > Paging, or set safeguards.fallback with `muster apply`",
           false});
    }
  }

 private:
  static std::string rule_name(std::size_t index) {
    return "alerts.rules[" + std::to_string(index) + ']';
  }

  void review_target(const std::string& target, const std::vector<std::string>& causes) {
    const std::string reason = dead_end(target, setup_);
    if (reason.empty()) return;
    const bool is_fallback = target == config_.safeguards.fallback;
    findings_.push_back({"route-to-nobody",
                         "Pages for " + target + " (" + comma_list(causes) +
                             ") reach nobody, because " + reason + ". " +
                             (is_fallback ? "Nobody is paged" : consequence(config_, setup_)),
                         "Correct the name, the policy or its schedule with `muster apply`"});
  }

  OtherAlerts review_senders() {
    const std::set<std::string> tokens = unbound_tokens();
    const std::vector<std::string> heartbeats = setup_.names(kHeartbeatKeys);
    if (!heartbeats.empty()) probe().rules = config_.rules;
    for (const std::string& name : heartbeats) {
      const auto value = parse_json(setup_.people().reader().value(kHeartbeatKeys, name));
      const std::string service = value ? to_lower(trim(string_at(*value, "service"))) : "";
      if (!value) continue;
      const Labels labels = labels_of_heartbeat(name, *value);
      if (service.empty() && is_unrouted(probe().route(labels)))
        unrouted_heartbeats_.push_back(escape_control(name));
      if (is_silent_for_lack_of_labels(config_, labels, service))
        silent_heartbeats_.push_back(escape_control(name));
    }
    if (!may_only_beat(tokens, heartbeats)) return OtherAlerts::kExpected;
    if (tokens.empty() && !config_.services.empty()) return OtherAlerts::kNone;
    const bool has_only_rules = config_.services.empty() && !config_.rules.rules.empty();
    return has_only_rules ? OtherAlerts::kExpected : OtherAlerts::kPossible;
  }

  void review_silent_heartbeats() {
    if (silent_heartbeats_.empty()) return;
    findings_.push_back(
        {"silent-heartbeat",
         "These heartbeats would page nobody, because they lack the labels that the rules or their "
         "service's routes page for: " +
             abridged_names(silent_heartbeats_),
         "Give each those `labels`, or add a route that matches `integration: heartbeat`"});
  }

  void review_unrouted_heartbeats() {
    if (unrouted_heartbeats_.empty()) return;
    findings_.push_back(
        {"severity-pages-nobody",
         "These heartbeats have no service, and no rule or severity pages for them: " +
             abridged_names(unrouted_heartbeats_) + ". " + consequence(config_, setup_),
         "Give each a service, under Settings > Alerts or with `muster apply`", needs_routes()});
  }

  // False if the fallback takes the alerts without one, or if the team pages only by hand.
  [[nodiscard]] bool needs_routes() const {
    return config_.safeguards.fallback.empty() && config_.pages_for_any_alert();
  }

  // Whether each token sends a heartbeat, or can be meant for one that has no known sender yet.
  [[nodiscard]] bool may_only_beat(std::set<std::string> tokens,
                                   const std::vector<std::string>& heartbeats) const {
    std::size_t unknown_senders = 0;
    for (const std::string& name : heartbeats) {
      if (tokens.size() <= unknown_senders) break;
      const auto beats = setup_.peer().document(documents::kHeartbeat.key(name));
      if (const crdt::Leaf* sender = beats ? beats->winner(kBeatSenderPath) : nullptr) {
        tokens.erase(sender->value);
      } else {
        ++unknown_senders;
      }
    }
    return tokens.size() <= unknown_senders;
  }

  // Returns the names of the senders' tokens that have no service.
  [[nodiscard]] std::set<std::string> unbound_tokens() const {
    const crdt::Document grants = setup_.reader().document(documents::kGrants.key());
    std::set<std::string> unbound;
    for (const std::string& token : sender_tokens(grants)) {
      if (token_service_in(grants, token).empty()) unbound.insert(token);
    }
    return unbound;
  }

  void review_service(const std::string& name, const oncall::Service& service) {
    const auto is_urgent = [&](const Severity& severity) {
      return config_.is_urgent(service, &severity);
    };
    const auto quiet = std::ranges::find_if_not(settings_.severities, is_urgent);
    if (std::any_of(quiet, settings_.severities.end(), is_urgent)) {
      findings_.push_back({"high-severity-is-quiet",
                           "The service " + name + " does not list " +
                               escape_control(quiet->label) +
                               " under urgent, but a lower severity, so those alerts wake nobody",
                           "List every urgent severity with `muster apply`"});
    }
    for (const auto& [list, result] :
         {std::pair(&service.urgent, "urgent, so all of its alerts are urgent"),
          std::pair(&service.incident, "incident, which has no effect")}) {
      for (const std::string& word : list->value_or(std::vector<std::string>())) {
        if (word.empty() || severity_of_word(settings_, word) != nullptr) continue;
        findings_.push_back({"unknown-severity",
                             "The service " + name + " has the unknown severity " +
                                 quote_typed(word) + " under " + result,
                             "Correct the service with `muster apply`", false});
      }
    }
  }

  // Whether the policy notifies people now, and all of their contacts are only for urgent pages.
  [[nodiscard]] bool takes_only_urgent_pages(const std::string& name) const {
    const oncall::Policy policy = setup_.policy_for(name).value_or(oncall::Policy());
    bool has_contact = false;
    for (const oncall::PolicyStep& step : policy.steps) {
      for (const std::string& user : setup_.people_to_notify(step, setup_.peer().now)) {
        if (!setup_.contacts_for_page(user, true).empty()) return false;
        has_contact |= !setup_.contacts(user).empty();
      }
    }
    return has_contact;
  }

  [[nodiscard]] std::set<std::string> quiet_policies() const {
    std::set<std::string> policies;
    for (const auto& [name, service] : config_.services) {
      if (!setup_.reader().is_concerned(oncall::kServiceKeys, name)) continue;
      for (const Severity& severity : settings_.severities) {
        if (!config_.is_urgent(service, &severity)) policies.merge(service.policies());
      }
    }
    return policies;
  }

  void review_quiet_pages() {
    if (only_urgent_.empty()) return;
    findings_.push_back({"no-quiet-contact",
                         "Quiet alerts reach nobody through these policies, because their people's "
                         "contacts take only urgent pages: " +
                             abridged_names(only_urgent_),
                         "Add a contact such as e-mail, or set `urgent_only: false` on one",
                         false});
  }

  void review_trials() {
    std::vector<std::string> names;
    for (const auto& [name, service] : config_.services) {
      if (service.is_trial) names.push_back(name);
    }
    if (names.empty()) return;
    findings_.push_back(
        {"service-on-trial",
         "These services are on trial, so their alerts page nobody: " + abridged_names(names),
         "Remove `trial` from each before you turn off its other pager", false});
  }

  void review_severities(OtherAlerts others) {
    if (others == OtherAlerts::kNone) return;
    std::vector<std::string> silent;
    for (const Severity& severity : settings_.severities) {
      if (!is_covered(severity)) silent.push_back(escape_control(severity.label));
    }
    const Severity& first = settings_.severities.front();
    const std::string label = escape_control(first.label);
    const bool has_fallback = !config_.safeguards.fallback.empty();
    const std::string remedy =
        "Give the severity " + label + " or a rule a `page`, or set safeguards.fallback";
    if (!is_covered(first)) {
      const bool is_expected = others == OtherAlerts::kExpected;
      std::string message = "No rule or severity pages for alerts of " + comma_list(silent) +
                            ", so critical alerts " + (is_expected ? "do" : "would") + " not page";
      if (has_fallback) message += " anyone but the fallback";
      if (!is_expected || !config_.services.empty()) message += " if their monitor has no service";
      findings_.push_back({"severity-pages-nobody", std::move(message),
                           remedy + ". If they should page nobody, add a rule with `notify: false`",
                           is_expected && needs_routes()});
      return;
    }
    if (others == OtherAlerts::kExpected) review_lower_severities();
    const std::vector<Rule>& rules = config_.rules.rules;
    for (std::size_t i = 0; i < rules.size(); ++i) {
      if (!can_have(rules[i], first, settings_) || !is_unrouted(route_by(rules[i], first)) ||
          !hides_paging_rule(i, first)) {
        continue;
      }
      findings_.push_back({"rule-pages-nobody",
                           rule_name(i) + " has no `page`, and can take an alert of " + label +
                               " from a later rule that has one. " + consequence(config_, setup_),
                           remedy, false});
    }
  }

  void review_lower_severities() {
    for (const Severity& severity : settings_.severities) {
      if (!is_unrouted(route_by({}, severity)) || is_covered(severity)) continue;
      findings_.push_back(
          {"severity-pages-nobody",
           "Alerts of " + escape_control(severity.label) +
               " without a service are urgent, and no rule or severity pages for them. " +
               consequence(config_, setup_),
           "Give them a rule with `page`, `service` or `notify: false`", false});
    }
  }

  // Routes an alert that the rule takes. If a label selects the service, it names one that exists.
  [[nodiscard]] Routing route_by(Rule rule, const Severity& severity) const {
    Labels labels{{"severity", severity.name}};
    if (!rule.service_label.empty() && !config_.services.empty())
      labels.emplace(rule.service_label, config_.services.begin()->first);
    rule.match = {};
    probe().rules.rules = {std::move(rule)};
    return probe().route(labels);
  }

  // Returns a copy whose rules each use sets. It has a fallback, so that it shows a missing route
  // even in a cluster that pages for no alert yet.
  [[nodiscard]] AlertConfig& probe() const {
    if (!probe_) probe_.emplace(config_).safeguards.fallback = "any";
    return probe_.value();
  }

  [[nodiscard]] bool pages(const Rule& rule, const Severity& severity) const {
    const Routing routing = route_by(rule, severity);
    return !is_unrouted(routing) && (!routing.policies.empty() || !routing.service.empty());
  }

  // Whether some alerts of the severity page, or a rule silences all of them on purpose.
  [[nodiscard]] bool is_covered(const Severity& severity) const {
    const auto silences_all = [&](const Rule& rule) {
      const std::size_t on_severity = severity_patterns(rule) == nullptr ? 0 : 1;
      return rule.match.tests.empty() && rule.match.patterns.size() == on_severity &&
             is_unrouted(route_by({}, severity)) && !is_unrouted(route_by(rule, severity));
    };
    return pages({}, severity) || std::ranges::any_of(config_.rules.rules, [&](const Rule& rule) {
             return !is_for_self_alerts(rule) && can_have(rule, severity, settings_) &&
                    (pages(rule, severity) || silences_all(rule));
           });
  }

  [[nodiscard]] bool hides_paging_rule(std::size_t index, const Severity& severity) const {
    const std::vector<Rule>& rules = config_.rules.rules;
    return std::any_of(rules.begin() + static_cast<std::ptrdiff_t>(index) + 1, rules.end(),
                       [&](const Rule& later) {
                         return can_have(later, severity, settings_) && pages(later, severity) &&
                                may_overlap(rules[index], later);
                       });
  }

  const AlertConfig& config_;
  oncall::OnCallSetup& setup_;
  const Settings& settings_;
  mutable std::optional<AlertConfig> probe_;
  std::vector<std::string> unrouted_heartbeats_;
  std::vector<std::string> silent_heartbeats_;
  std::map<std::string, std::vector<std::string>> routes_;  // What pages each target.
  std::vector<std::string> only_urgent_;  // Policies that get quiet alerts in vain.
  Findings& findings_;
};

}  // namespace

Labels labels_of_heartbeat(const std::string& name, const nlohmann::json& heartbeat) {
  Labels labels;
  const auto set = [&](const std::string& label, const nlohmann::json& value) {
    if (value.is_null()) return;
    const std::string text = value.is_string() ? value.get<std::string>() : json_text(value);
    if (!trim(text).empty()) set_label(labels, label, std::string(trim(text)));
  };
  for (const auto& label : child(heartbeat, "labels").items()) set(label.key(), label.value());
  set("severity", child(heartbeat, "severity"));
  add_heartbeat_labels(labels, name);
  return labels;
}

void review_routes(work::Steps& steps, const AlertConfig& config, oncall::OnCallSetup& setup,
                   bool has_unrouted_alert, Findings& findings) {
  const auto state = std::make_shared<RouteReview>(config, setup, findings);
  state->review_targets(steps);
  steps.then([state, has_unrouted_alert] { state->finish(has_unrouted_alert); });
}

std::vector<std::string> review_alert(const AlertConfig& config, const Routing& routing,
                                      oncall::OnCallSetup& setup) {
  std::vector<std::string> problems;
  for (const std::string& policy : routing.policies) {
    const std::string reason = dead_end(policy, setup);
    if (reason.empty()) continue;
    problems.push_back(
        std::string("A page for ").append(policy).append(" reaches nobody, because "));
    problems.back().append(reason).append(". ").append(consequence(config, setup));
  }
  if (routing.on_trial)
    problems.push_back(
        "The service " +
        (config.service(routing.service)->is_trial ? routing.service : routing.passed_on_by) +
        " is on trial, so nobody is paged");
  if (is_unrouted(routing)) {
    problems.push_back("It is urgent, and no rule or severity pages for it. " +
                       consequence(config, setup));
  }
  return problems;
}

}  // namespace slack::alerts
