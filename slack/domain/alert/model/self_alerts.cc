#include "slack/domain/alert/model/self_alerts.h"

#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/severity_names.h"
#include "slack/domain/alert/model/wording.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/setup.h"

namespace slack::alerts {
namespace {

Routing route_self_alert_by(const Rules& rules, const AlertConfig& config, const Labels& labels) {
  const Severity* severity = severity_for(config.settings, {}, labels);
  Routing routing{.severity = severity == nullptr ? "" : severity->name,
                  .policies = {oncall::kOperatorsTarget},
                  .service = kSelfService,
                  .is_urgent = label_value(labels, "severity") == kUrgentSelfSeverity,
                  .opens_incident = false};
  const auto rule = std::ranges::find_if(rules.rules, [&](const Rule& one) {
    return is_for_self_alerts(one) && one.understood != Rule::Understood::kTooLittle &&
           one.match.matches(labels);
  });
  if (rule == rules.rules.end()) return routing;
  const oncall::Service* service = config.service(rule->service);
  if (rule->ignore || !rule->notifies) {
    routing.policies.clear();
    routing.silence = {.reason = Silence::Reason::kConfigured, .entry = "alerts/rules"};
  } else if (!rule->page.empty()) {
    routing.policies = {rule->page};
  } else if (service != nullptr && !service->policy.empty()) {
    routing.policies = {service->policy};
  }
  return routing;
}

}  // namespace

bool is_for_self_alerts(const Rule& rule) {
  return std::ranges::any_of(rule.match.patterns, [](const auto& condition) {
    return equal_ignoring_case(condition.first, "integration") && condition.second.size() == 1 &&
           equal_ignoring_case(condition.second.front(), kSelfService);
  });
}

Routing route_self_alert(const AlertConfig& config, const Labels& labels) {
  const auto widened = with_alerts_word(config.rules, config.settings,
                                        severity_for(config.settings, {}, labels), labels);
  Routing routing = route_self_alert_by(widened ? *widened : config.rules, config, labels);
  if (widened && routing.silence) return route_self_alert_by(config.rules, config, labels);
  return routing;
}

// The policy that a rule has chosen may be the very one that reaches nobody.
std::string fallback_for(const oncall::Safeguards& safeguards, const Routing& routing) {
  std::string fallback = safeguards.fallback_target();
  return is_self_alert(routing) && (fallback.empty() || routing.policies.contains(fallback))
             ? oncall::kOperatorsTarget
             : fallback;
}

std::vector<std::string> first_to_hear(FeatureContext& context, const AlertConfig& config,
                                       const Routing& routing) {
  std::vector<std::string> people;
  if (routing.silence) return people;
  oncall::OnCallSetup setup(context);
  for (const std::string& target :
       {*routing.policies.begin(), fallback_for(config.safeguards, routing)}) {
    const oncall::Policy policy = setup.policy_for(target).value_or(oncall::Policy());
    for (const oncall::PolicyStep& step : policy.steps) {
      for (const std::string& user : setup.people_to_notify(step, setup.peer().now)) {
        if (!setup.contacts_for_page(user, !routing.is_urgent).empty()) people.push_back(user);
      }
      if (!people.empty()) return people;
    }
  }
  return people;
}

Trouble& add_failing_provider(Troubles& troubles, std::string_view provider, crdt::Instant due) {
  static constexpr const char* kCode = "failing-provider";
  auto trouble = std::ranges::find(troubles, kCode, &Trouble::code);
  if (trouble == troubles.end()) trouble = troubles.insert(trouble, {kCode});
  trouble->members.emplace(provider);
  trouble->title =
      "Muster cannot send by " + listed({trouble->members.begin(), trouble->members.end()});
  if (!std::ranges::contains(troubles, kLostPagesCode, &Trouble::code))
    trouble->due = std::min(trouble->due, due);
  return *trouble;
}

std::vector<std::string> affected_alert_names(FeatureContext& context, const Labels& labels) {
  std::vector<std::string> names;
  for (const std::string_view id : label_values(labels, kAffectedAlertLabel)) {
    const std::string key = record_key(id);
    if (key.empty()) continue;
    const auto record = view_record(context, key);
    if (record && record->details && !record->details->is_private &&
        is_public_home(context, record->current().home()))
      names.push_back(alert_name(record->details->alert));
  }
  return names;
}

}  // namespace slack::alerts
