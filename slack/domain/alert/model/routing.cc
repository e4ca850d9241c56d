#include "slack/domain/alert/model/routing.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/alert/model/severity_names.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/model/labels.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/people/decoded_entries.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kOpeningByDefault = 1;  // Of the severities, from the first.

bool is_among(const oncall::SeverityNames& names, std::size_t count_by_default,
              const Severity& severity, const Settings& settings) {
  if (!names) return settings.severity_position(severity.name) < count_by_default;
  return std::ranges::any_of(*names, [&](const std::string& name) {
    return severity_of_word(settings, name) == &severity;
  });
}

// A label that names no service is the sender's business, and selects none.
std::string service_name_for(const AlertConfig& config, const Rule& rule, const Labels& labels) {
  if (rule.service_label.empty()) return rule.service;
  for (const std::string_view value : label_values(labels, rule.service_label)) {
    std::string name = to_lower(trim(value));
    if (config.service(name) != nullptr) return name;
  }
  return "";
}

void silence_by(Routing& routing, Silence::Reason reason, std::string entry) {
  routing.policies.clear();
  routing.silence = {.reason = reason, .entry = std::move(entry)};
}

// The entry means the alert to be silent at any severity.
void silence_on_purpose(Routing& routing, std::string entry) {
  silence_by(routing, Silence::Reason::kConfigured, std::move(entry));
  routing.has_first_severity = false;
}

// For an alert without a policy. `service` is "", or a name that does not exist.
void route_by_default(Routing& routing, const AlertConfig& config, const Severity* severity,
                      const std::string& service) {
  routing.is_urgent = config.is_urgent({}, severity);
  if (crdt::injected(crdt::Bug::kOnlyCriticalFallsBack))
    routing.is_urgent = routing.has_first_severity;
  if (!service.empty()) {
    // Its page reaches nobody, which makes the alert unattended.
    routing.policies.insert(config.renames.present_target(service));
    routing.lacks_service = true;
  } else if (!routing.is_urgent) {
    silence_by(routing, Silence::Reason::kNotUrgent, "settings/severities");
  } else if (!config.pages_for_any_alert()) {
    silence_by(routing, Silence::Reason::kConfigured, "alerts");
  }
}

// Such a playbook runs only in an incident. The alert pages its policy, so that answers and
// maintenance apply to that page too.
void add_matching_playbooks(Routing& routing, const AlertConfig& config, const Labels& labels) {
  for (const Playbook& playbook : config.playbooks) {
    if (playbook.match && !playbook.page.empty() && !routing.silence && routing.opens_incident &&
        playbook.selects(config.traits_of(labels, routing), config.settings)) {
      routing.policies.insert(playbook.page);
    }
  }
}

// An Opsgenie alert without a priority and without a route pages whom P3 would page. It does not
// become P3, which would make it quiet.
Routing or_by_default_priority(Routing own, const AlertConfig& config, const Labels& labels,
                               crdt::WallTime began) {
  if (!own.policies.empty() || own.silence) return own;
  const auto assumed = with_default_priority(labels);
  if (!assumed) return own;
  Routing other = config.route(*assumed, "", began);
  if (other.policies.empty()) return own;
  const oncall::Service* owner = config.service(other.service);
  other.is_urgent = owner == nullptr || config.is_urgent(*owner, nullptr);
  // A service with `urgent: []` wakes nobody, so the fallback keeps the alert.
  if (!other.is_urgent && !config.safeguards.fallback.empty()) return own;
  other.severity = own.severity;
  other.has_first_severity = own.has_first_severity;
  other.is_private = own.is_private;
  other.opens_incident |= own.is_private;
  return other;
}

// Whether the alert reached the route because of the time at which it began.
bool depends_on_hours(const oncall::Service& service, const oncall::ServiceRoute& route) {
  return std::any_of(service.routes.data(), &route + 1,
                     [](const oncall::ServiceRoute& one) { return one.hours.has_value(); });
}

struct AlertToRoute {
  const Labels& labels;
  const std::string& token_service;
  crdt::WallTime began;
};

// With `has_other_name`, routes can name the severity by any word. It is set if one may have.
Routing route_once(const AlertConfig& config, const Rule& rule, const AlertToRoute& alert,
                   bool* has_other_name) {
  const Labels& labels = alert.labels;
  const Severity* severity = severity_for(config.settings, rule, labels);
  Routing routing{
      .severity = severity == nullptr ? "" : severity->name,
      .policies = config.policies_for(rule, severity),
      .is_ignored = rule.ignore,
      .has_first_severity = !rule.ignore && severity == &config.settings.severities.front(),
      .is_private = rule.is_private};
  std::string name = config.renames.present_service(
      alert.token_service.empty() ? service_name_for(config, rule, labels) : alert.token_service);
  const oncall::Service* owner = rule.ignore ? nullptr : config.service(name);
  if (rule.ignore || !rule.notifies) silence_on_purpose(routing, "alerts/rules");
  if (owner == nullptr) add_matching_playbooks(routing, config, labels);
  if (owner == nullptr && routing.policies.empty() && !routing.silence)
    route_by_default(routing, config, severity, name);
  if (owner == nullptr)
    return or_by_default_priority(std::move(routing), config, labels, alert.began);
  const auto route_in = [&](const oncall::Service& service) -> const oncall::ServiceRoute* {
    std::optional<oncall::Service> widened;
    if (has_other_name != nullptr)
      widened = with_alerts_word(service, config.settings, severity, labels);
    if (widened) *has_other_name = true;
    const oncall::Service& tested = widened ? *widened : service;
    const oncall::ServiceRoute* found =
        tested.route_for(labels, config.zones, alert.began, !config.is_urgent({}, severity));
    return found == nullptr ? nullptr : service.routes.data() + (found - tested.routes.data());
  };
  const oncall::ServiceRoute* taken = route_in(*owner);
  std::string on_trial = owner->is_trial ? name : "";
  // An alert is passed on only once, so that services cannot form a loop. The other service cannot
  // silence what the route itself may not.
  const oncall::Service* other = taken == nullptr ? nullptr : config.service(taken->service);
  if (other != nullptr && (!other->is_trial || taken->match.may_silence(labels))) {
    const bool must_page = depends_on_hours(*owner, *taken);
    routing.passed_on_by = std::exchange(name, config.renames.present_service(taken->service));
    owner = other;
    taken = route_in(*owner);
    if (must_page && taken != nullptr && taken->policy.empty()) taken = nullptr;
    if (owner->is_trial) on_trial = name;
  }
  if (taken != nullptr) routing.route = static_cast<std::size_t>(taken - owner->routes.data());
  routing.close_after =
      taken != nullptr && taken->close_after ? taken->close_after : owner->close_after;
  const std::string& policy = taken == nullptr ? owner->policy : taken->policy;
  if (!policy.empty() && rule.notifies) routing.policies.insert(policy);
  routing.service = std::move(name);
  routing.is_urgent = config.is_urgent(*owner, severity);
  // Only an incident can limit who sees an alert.
  routing.opens_incident =
      rule.is_private || (severity != nullptr &&
                          is_among(owner->incident, kOpeningByDefault, *severity, config.settings));
  if (!routing.policies.empty()) add_matching_playbooks(routing, config, labels);
  if (!on_trial.empty()) routing.on_trial = std::exchange(routing.policies, {});
  if (!routing.policies.empty()) return routing;
  if (!routing.silence)
    silence_on_purpose(routing, "services/" + (on_trial.empty() ? routing.service : on_trial));
  routing.opens_incident = rule.is_private;
  return routing;
}

// Whether `one` loses something that `other` has: a page, its urgency, or time for an answer.
bool is_quieter(const AlertConfig& config, const Routing& one, const Routing& other) {
  if (one.is_ignored || other.is_ignored) return !other.is_ignored;
  if (one.silence || other.silence) return !other.silence;
  const auto waits = [&](const Routing& routing) {
    const oncall::Service* owner = config.service(routing.service);
    return owner != nullptr && owner->holds(routing.is_urgent);
  };
  const auto reaches = [](const Routing& routing) {
    return !routing.policies.empty() && !routing.lacks_service;
  };
  return (reaches(other) && !reaches(one)) || (other.is_urgent && !one.is_urgent) ||
         (waits(one) && !waits(other)) ||
         urgency_rank(config.settings, one.severity) >
             urgency_rank(config.settings, other.severity);
}

Routing route_by_rule(const AlertConfig& config, const Rule& rule, const AlertToRoute& alert) {
  bool has_other_name = false;
  Routing by_any_name = route_once(config, rule, alert, &has_other_name);
  if (!has_other_name) return by_any_name;
  Routing by_own_word = route_once(config, rule, alert, nullptr);
  constexpr auto kNever = std::chrono::seconds::max();
  if (by_any_name.close_after.value_or(kNever) < by_own_word.close_after.value_or(kNever))
    by_any_name.close_after = by_own_word.close_after;
  return is_quieter(config, by_any_name, by_own_word) ? std::move(by_own_word)
                                                      : std::move(by_any_name);
}

// A value that was set concurrently with a rename has the former name.
void use_present_names(AlertConfig& config, users::SharedReader& reader) {
  config.renames = oncall::read_renames(reader);
  const auto update = [&](std::string& target) { target = config.renames.present_target(target); };
  update(config.safeguards.fallback);
  for (Rule& rule : config.rules.rules) update(rule.page);
  for (Severity& severity : config.settings.severities) update(severity.page);
  for (Playbook& playbook : config.playbooks) update(playbook.page);
  for (auto& [name, service] : config.services) {
    update(service.policy);
    for (oncall::ServiceRoute& route : service.routes) update(route.policy);
  }
}

}  // namespace

// A name that is mistyped or out of date may have meant any severity.
bool AlertConfig::is_urgent(const oncall::Service& owner, const Severity* severity) const {
  if (owner.urgent && owner.urgent->empty()) return false;
  if (severity == nullptr || is_among(owner.urgent, kUrgentByDefault, *severity, settings))
    return true;
  return owner.urgent && std::ranges::any_of(*owner.urgent, [&](const std::string& name) {
           return severity_of_word(settings, name) == nullptr;
         });
}

const oncall::Service* AlertConfig::service(std::string_view name) const {
  const auto found = services.find(renames.present_service(name));
  return found == services.end() ? nullptr : &found->second;
}

std::vector<const Playbook*> AlertConfig::playbooks_for(const Rule& rule,
                                                        const Severity* severity) const {
  std::vector<const Playbook*> found;
  for (const Playbook& playbook : playbooks) {
    if (playbook.name == rule.playbook ||
        (severity != nullptr && !playbook.match && playbook.lists(settings, severity->name))) {
      found.push_back(&playbook);
    }
  }
  return found;
}

IncidentTraits AlertConfig::traits_of(const Labels& labels, const Routing& routing) const {
  IncidentTraits traits{Inheritance::service_of(routing.service, labels), routing.severity};
  traits.labels = labels;
  for (const auto& [former, present] : renames.present_service.changed) {
    if (present == traits.service) traits.other_service_names.push_back(former);
  }
  return traits;
}

std::set<std::string> AlertConfig::policies_for(const Rule& rule, const Severity* severity) const {
  if (rule.ignore || !rule.notifies) return {};
  std::set<std::string> policies{rule.page, severity == nullptr ? "" : severity->page};
  for (const Playbook* playbook : playbooks_for(rule, severity)) policies.insert(playbook->page);
  policies.erase("");
  return policies;
}

Rule AlertConfig::rule_for(const Labels& labels, const std::string& token_service,
                           crdt::WallTime began) const {
  Rule chosen = rules.rule_for(labels);
  const auto widened =
      with_alerts_word(rules, settings, severity_for(settings, {}, labels), labels);
  if (!widened) return chosen;
  Rule other = widened->rule_for(labels);
  const AlertToRoute alert{labels, token_service, began};
  if (other.position != chosen.position &&
      !is_quieter(*this, route_by_rule(*this, other, alert), route_by_rule(*this, chosen, alert)))
    std::swap(chosen, other);
  adopt_privacy(other, chosen);
  return chosen;
}

Routing AlertConfig::route(const Labels& labels, const std::string& token_service,
                           crdt::WallTime began) const {
  if (token_service == kSelfService) return route_self_alert(*this, labels);
  return route_by_rule(*this, rule_for(labels, token_service, began),
                       {labels, token_service, began});
}

bool AlertConfig::pages_for_any_alert() const {
  const auto has_page = [&](const Rule& rule) {
    return !is_for_self_alerts(rule) && !policies_for(rule, nullptr).empty();
  };
  return !safeguards.fallback.empty() ||
         std::ranges::any_of(services, [](const auto& one) { return !one.second.is_trial; }) ||
         std::ranges::any_of(rules.rules, has_page) ||
         std::ranges::any_of(settings.severities,
                             [&](const Severity& one) { return !policies_for({}, &one).empty(); });
}

std::size_t urgency_rank(const Settings& settings, const std::string& severity) {
  return severity.empty() ? 2 * kUrgentByDefault - 1 : 2 * settings.severity_position(severity);
}

crdt::Result<AlertConfig> load_alert_config(FeatureContext& context, Settings settings) {
  const auto rules_document = context.copy_of(documents::kShared.key(kRulesKey));
  if (!rules_document) return rules_document.error();
  AlertConfig config{.settings = std::move(settings), .playbooks = read_playbooks(context)};
  if (auto rules = parse_stored(config_value(*rules_document), read_rules)) {
    config.rules = *std::move(rules);
  } else {
    context.warn("ignored the invalid config key " + std::string(kRulesKey) + ": " +
                 rules.error().message);
  }
  oncall::OnCallSetup setup(context);
  config.zones = setup.peer().utc_offset;
  config.safeguards = setup.safeguards();
  config.maintenance = oncall::declared_windows(setup.people().reader());
  for (const std::string& name : setup.names(oncall::kServiceKeys)) {
    if (auto service = setup.service(name)) config.services.emplace(name, *std::move(service));
  }
  use_present_names(config, setup.reader());
  // The settings and the playbooks are read in ways that do not tell.
  std::ignore = setup.reader().has(kSettingsKey, "");
  std::ignore = setup.names(kPlaybookKeyPrefix);
  config.is_incomplete = setup.incomplete();
  return config;
}

AlertConfig alert_config_of(const ApplyPreview& preview) {
  AlertConfig config{.zones = preview.peer->utc_offset};
  if (auto read = parse_stored(preview.value(kSettingsKey), read_settings))
    config.settings = *std::move(read);
  if (auto read = parse_stored(preview.value(kRulesKey), read_rules))
    config.rules = *std::move(read);
  if (auto read = parse_stored(preview.value(oncall::kSafeguardsKey), oncall::read_safeguards))
    config.safeguards = *std::move(read);
  users::SharedReader reader(preview);
  for (const std::string& name : reader.names(oncall::kServiceKeys)) {
    if (auto read = users::stored_entry<&oncall::read_service>(reader, oncall::kServiceKeys, name))
      config.services.emplace(name, *std::move(read));
  }
  for (const std::string& name : reader.names(kPlaybookKeyPrefix)) {
    if (auto read = users::stored_entry<&read_playbook>(reader, kPlaybookKeyPrefix, name))
      config.playbooks.emplace_back(*std::move(read)).name = name;
  }
  use_present_names(config, reader);
  return config;
}

}  // namespace slack::alerts
