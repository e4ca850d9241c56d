#include "node/findings/alerts.h"

#include <cstdint>
#include <string>

#include "node/core/display_text.h"
#include "node/findings/fields.h"
#include "slack/workspace/outbound/web_api.h"

namespace node {
namespace {

// Senders try a refused delivery again within minutes.
constexpr std::uint64_t kRefusalCurrentSeconds = 3'600;
constexpr std::uint64_t kRefusalShownSeconds = 86'400;
constexpr std::uint64_t kChannelWaitSecondsMax = 60;  // It normally takes two seconds.

std::string delivery_advice(const std::string& cause) {
  if (cause == "invalid_token" || cause == "wrong_role") {
    return "Give the monitor a token from `muster admins grant NAME --role alerts`. To "
           "replace the token OLD and keep its service and its alerts, name the new one OLD.v2";
  }
  if (cause == "wrong_route") {
    return "POST to /api/v1/alerts/SOURCE or /v2/enqueue on the admin listener, and declare each "
           "heartbeat";
  }
  if (cause == "too_large") return "Check the monitor's token, and lower its maximum of alerts";
  if (cause == "too_many")
    return "Find out why it sends so many, or raise safeguards.alerts_per_hour";
  if (cause == "timeout") return "Check the network between the monitor and this peer";
  if (cause == "unavailable") return "Make sure that the monitor also reaches other peers";
  return "Send it to /api/v1/alerts/generic, or write a mapping. The service's page in the console "
         "shows the body, and `muster alerts test --file` tries a saved one";
}

void add_refused_deliveries(const nlohmann::json& status, Findings& findings) {
  for (const nlohmann::json& refusal : fields::child(status, "refused_alerts")) {
    const std::uint64_t age = fields::count_at(refusal, "seconds_ago");
    if (age > kRefusalShownSeconds) continue;
    const std::string cause = fields::text_at(refusal, "cause");
    const std::uint64_t count = fields::count_at(refusal, "count");
    findings.push_back(with_self_alert(
        slack::SelfAlert::kNever,
        {"refused-alerts",
         "This peer refused " + std::to_string(count) + (count == 1 ? " delivery" : " deliveries") +
             " of alerts with the token " + fields::text_at(refusal, "token") + ", the last " +
             fields::seconds_text(age) + " ago: " + fields::text_at(refusal, "error"),
         delivery_advice(cause), age <= kRefusalCurrentSeconds && cause != "unavailable"}));
  }
}

void add_waiting_channels(const nlohmann::json& status, Findings& findings) {
  const nlohmann::json& channels =
      fields::child(fields::child(fields::child(status, "backlogs"), "notices"), "channels");
  const std::uint64_t count = fields::count_at(channels, "waiting");
  if (count == 0) return;
  const std::uint64_t wait = fields::count_at(channels, "longest_wait_seconds");
  const std::string error = fields::text_at(channels, "error");
  findings.push_back(
      {"waiting-channels",
       plural(count, "incident") + (count == 1 ? " has" : " have") +
           " no Slack channel yet. The longest wait is " + fields::seconds_text(wait) +
           (error.empty() ? "" : ". The last error is: " + error),
       "Check that Slack is up and lets the app create channels. Muster keeps trying, the most "
       "severe first. Until then, use the console",
       wait > kChannelWaitSecondsMax});
  if (slack::means_outage(error)) findings.back().self_alert = slack::SelfAlert::kAsSlackOutage;
}

}  // namespace

Findings check_alerts(const nlohmann::json& status) {
  Findings findings;
  add_refused_deliveries(status, findings);
  add_waiting_channels(status, findings);
  return findings;
}

}  // namespace node
