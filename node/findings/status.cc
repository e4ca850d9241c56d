#include "node/findings/status.h"

#include "node/findings/alerts.h"
#include "node/findings/peers.h"
#include "node/findings/readiness.h"
#include "node/findings/retention.h"
#include "node/findings/secrets.h"
#include "node/findings/slack.h"
#include "node/findings/storage.h"

namespace node {

Findings check_status(const nlohmann::json& status, const std::string& software) {
  Findings findings = check_readiness(status);
  append_findings(findings, check_secrets(status));
  append_findings(findings, check_storage(status));
  append_findings(findings, check_peers(status, software));
  append_findings(findings, check_slack(status));
  append_findings(findings, check_alerts(status));
  append_findings(findings, check_retention(status));
  return findings;
}

}  // namespace node
