#include "slack/features/alerts/self/checks.h"

#include <nlohmann/json.hpp>

#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/features/alerts/heartbeats/settings.h"
#include "slack/features/alerts/store/omissions.h"
#include "slack/features/alerts/store/unmatched.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::alerts {
namespace {

constexpr const char* kSetOwnHeartbeat =
    "Set heartbeat.url to an outside monitor, which then notices when Muster stops";

bool sends_own_heartbeat(const FeatureContext& context) {
  return !context.settings().of<HeartbeatSettings>().url.empty();
}

bool quiet_self_alerts_arrive(FeatureContext& context, const AlertConfig& config) {
  const Routing routing =
      route_self_alert(config, {{"integration", kSelfService}, {"severity", kQuietSelfSeverity}});
  return routing.silence || !first_to_hear(context, config, routing).empty();
}

}  // namespace

// TroubleCauses raises its alert at once, without waiting for a health check.
Finding outage_finding(FeatureContext& context, const Downtime& outage) {
  const bool is_watched = sends_own_heartbeat(context);
  return with_self_alert(
      SelfAlert::kNever,
      {"recent-outage",
       crdt::concat("Muster was down from about ", absolute_time(outage.from), " to ",
                    absolute_time(outage.until), ". No peer took alerts in that time"),
       crdt::concat("Check your monitors for what was missed", is_watched ? "" : ". ",
                    is_watched ? "" : kSetOwnHeartbeat),
       !is_watched});
}

RouteResponse serve_self_warnings(IntakeSetup& setup, Withheld withheld,
                                  const std::string& heartbeat_error) {
  FeatureContext& context = setup.context();
  const auto config = setup.config();
  if (!config) return error_response(503, config.error().message);
  nlohmann::json warnings = nlohmann::json::array();
  const auto add = [&](const Finding& finding) { warnings.push_back(warning_of(finding)); };
  if (const auto outage = recent_outage(context)) add(outage_finding(context, *outage));
  for (const Finding& finding : shared_token_findings(context)) add(finding);
  for (const Finding& finding : unmatched_resolution_findings(context)) add(finding);
  for (const Finding& finding : address_findings(context)) add(finding);
  if (withheld == Withheld::kNoAddress && sends_own_heartbeat(context)) {
    add({"withheld-heartbeat", "This peer withholds its heartbeat, because no public address works",
         "Repair a proxy. The heartbeat resumes once an address answers", false});
  } else if (withheld == Withheld::kNoDelivery && sends_own_heartbeat(context)) {
    add({"withheld-heartbeat",
         "This peer withholds its heartbeat, because no urgent page can be delivered",
         "Repair the provider or the contact. The heartbeat resumes once a page arrives", false});
  } else if (!heartbeat_error.empty() && sends_own_heartbeat(context)) {
    add({"failing-heartbeat", "This peer cannot send its heartbeat: " + heartbeat_error,
         "Check heartbeat.url. A monitor that has never had a beat may not raise the alarm"});
  }
  const bool pages = (*config)->pages_for_any_alert();
  if (pages && !sends_own_heartbeat(context)) {
    add({"no-heartbeat",
         "This peer sends no heartbeat. Without one, nobody is told if Muster stops",
         kSetOwnHeartbeat, false});
  }
  if (pages && !quiet_self_alerts_arrive(context, **config)) {
    add({"no-operator", "Nobody would be told of Muster's own trouble, such as a full disk",
         "Give a person `operator: true` and a contact such as e-mail, or set safeguards.fallback",
         false});
  }
  return json_response({{"warnings", std::move(warnings)}});
}

}  // namespace slack::alerts
