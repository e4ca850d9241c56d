// Finds an alert's severity, service and policies, by the present configuration.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/alert/model/rules.h"
#include "slack/domain/alert/model/silence.h"
#include "slack/domain/incident/settings/playbook.h"
#include "slack/domain/oncall/entries/safeguards.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/domain/oncall/service.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::alerts {

// An alert pages its policies, or without any the fallback, unless it has a silence.
struct Routing {
  std::string severity{};  // A name, or "" for none.
  std::set<std::string> policies{};
  bool is_ignored = false;
  bool has_first_severity = false;
  std::string service{};  // Empty unless it exists.
  bool is_urgent = true;
  bool opens_incident = true;
  // Set if the service is on trial. It has the policies that `policies` would have.
  std::optional<std::set<std::string>> on_trial{};
  std::optional<Silence> silence{};    // If set, it has no policy.
  bool is_private = false;             // By the rules.
  std::optional<std::size_t> route{};  // The position of the service's route that took it.
  std::string passed_on_by{};          // Another service, one of whose routes names `service`.
  std::optional<std::chrono::seconds> close_after{};
  bool lacks_service = false;  // Its only policy is the name of a service that does not exist.
  // Whom the chain pages after each policy, or "". Only routing_of() a record sets it.
  std::string fallback{};
  // A person or a playbook has asked for the page. It has one round, which no window or delay holds
  // and which skips `sender`, and its acknowledgement does not lapse.
  bool is_request = false;
  std::string sender{};

  [[nodiscard]] bool rings() const { return is_urgent && !silence; }

  // Whether the alert is critical, and nothing pages for it or silences it on purpose.
  [[nodiscard]] bool lacks_route() const { return policies.empty() && has_first_severity; }

  bool operator==(const Routing&) const = default;
};

// The parts of the replicated configuration that decide about alerts.
struct AlertConfig {
  Settings settings{};
  Rules rules{};
  std::vector<Playbook> playbooks{};
  oncall::Safeguards safeguards{};
  std::map<std::string, oncall::Service, std::less<>> services{};
  std::vector<oncall::DeclaredWindow> maintenance{};
  oncall::Renames renames{};
  ZoneLookup zones{};
  bool is_incomplete = false;  // One of its documents was corrupt.

  // The policies are those of the service, the rule and the severity, and of the playbooks that
  // run. The service of the sender's token comes before that of a rule. `began` selects among the
  // routes that have hours.
  [[nodiscard]] Routing route(const Labels& labels, const std::string& token_service = {},
                              crdt::WallTime began = {}) const;
  // Returns the rule that route() follows. Like a route, it can name the alert's severity by
  // another word than the alert does, unless the alert would then be quieter.
  [[nodiscard]] Rule rule_for(const Labels& labels, const std::string& token_service = {},
                              crdt::WallTime began = {}) const;
  // `severity` may be null.
  [[nodiscard]] bool is_urgent(const oncall::Service& owner, const Severity* severity) const;
  // Also takes a former name. Returns nullptr if there is none.
  [[nodiscard]] const oncall::Service* service(std::string_view name) const;
  // `severity` may be null.
  [[nodiscard]] std::set<std::string> policies_for(const Rule& rule,
                                                   const Severity* severity) const;
  // Leaves out those that `match` selects.
  [[nodiscard]] std::vector<const Playbook*> playbooks_for(const Rule& rule,
                                                           const Severity* severity) const;
  // Returns those of an incident that had only this alert.
  [[nodiscard]] IncidentTraits traits_of(const Labels& labels, const Routing& routing) const;
  // False for a cluster that only records alerts.
  [[nodiscard]] bool pages_for_any_alert() const;
};

// Orders severities by name, the highest first. A missing one is the last of those that are urgent
// by default.
[[nodiscard]] std::size_t urgency_rank(const Settings& settings, const std::string& severity);

// An invalid value counts as absent, so that it keeps no alert out. Fails while the rules are
// corrupt, because a private alert could then become public.
[[nodiscard]] crdt::Result<AlertConfig> load_alert_config(FeatureContext& context,
                                                          Settings settings);
// Returns the configuration as an apply would leave it. REQUIRES preview.peer.
[[nodiscard]] AlertConfig alert_config_of(const ApplyPreview& preview);

}  // namespace slack::alerts
