#include "node/findings/status.h"

#include "node/findings/alerts.h"
#include "node/findings/fields.h"
#include "node/findings/peers.h"
#include "node/findings/readiness.h"
#include "node/findings/retention.h"
#include "node/findings/secrets.h"
#include "node/findings/slack.h"
#include "node/findings/storage.h"

namespace node {
namespace {

Findings check_reload(const nlohmann::json& status) {
  const nlohmann::json& config = fields::child(status, "config");
  Findings findings;
  if (const std::string error = fields::text_at(config, "error"); !error.empty()) {
    findings.push_back(with_self_alert(
        slack::SelfAlert::kForEachPeer,
        {"failed-reload",
         "The running peer keeps its old settings, because the reload failed: " + error,
         "Correct or revert the change; the peer then reloads automatically. Do not "
         "restart it before that, because it would not start"}));
  }
  const auto keys = fields::texts_at(config, "restart_needed");
  if (!keys.empty()) {
    findings.push_back(
        {"changed-since-start",
         "The running peer keeps the old value of these changed keys: " + fields::comma_list(keys),
         "Restart the peer, or revert the change", false});
  }
  return findings;
}

}  // namespace

Findings check_status(const nlohmann::json& status, const std::string& software) {
  Findings findings = check_readiness(status);
  append_findings(findings, check_secrets(status));
  append_findings(findings, check_storage(status));
  append_findings(findings, check_peers(status, software));
  append_findings(findings, check_slack(status));
  append_findings(findings, check_alerts(status));
  append_findings(findings, check_retention(status));
  append_findings(findings, check_reload(status));
  return findings;
}

}  // namespace node
