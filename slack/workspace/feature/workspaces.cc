#include "slack/workspace/feature/workspaces.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"

namespace slack {

Tenant tenant_of_token(const nlohmann::json& response) {
  return {string_at(response, "team_id"), string_at(response, "enterprise_id"),
          true_at(response, "is_enterprise_install")};
}

void Workspaces::check_allowed(const Tenant& tenant,
                               const std::function<void(crdt::Result<bool>)>& done) {
  const AppSettings& settings = context_.settings();
  if (!settings.workspaces.empty()) return done(settings.lists(tenant.team, tenant.enterprise));
  find_home([this, tenant, done] {
    if (!home_) return done(crdt::Error("Slack did not identify the configured bot token"));
    done(!home_->empty() && (*home_ == tenant.team || *home_ == tenant.enterprise));
  });
}

void Workspaces::find_default(const std::function<void(const std::string&)>& done) {
  const auto& listed = context_.settings().workspaces;
  if (listed.empty()) return find_home([this, done] { done(home_.value_or("")); });
  done(listed.size() == 1 && !listed.contains("*") ? *listed.begin() : "");
}

void Workspaces::find_home(const std::function<void()>& done) {
  if (home_ && !home_->empty()) return done();
  context_.slack().call_soon({{}, kTestAuth}, "{}", [this, done](const ApiOutcome& outcome) {
    if (outcome.verdict == ApiVerdict::kDone) {
      const Tenant tenant = tenant_of_token(outcome.json());
      home_ = tenant.installation();
    } else if (outcome.verdict == ApiVerdict::kNoAccess) {
      home_ = "";
    }
    done();
  });
}

}  // namespace slack
