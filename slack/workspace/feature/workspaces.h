// Decides which workspaces may use the app.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "slack/workspace/feature/slack_services.h"

namespace slack {

// Callbacks run at once, or after Slack has identified the configured bot token.
class Workspaces {
 public:
  explicit Workspaces(FeatureContext& context) : context_(context) {}

  // Reports whether the operator allows the tenant, or an error if Slack cannot be reached.
  void check_allowed(const Tenant& tenant, const std::function<void(crdt::Result<bool>)>& done);

  // Reports the only allowed installation, or "" if there is not exactly one.
  void find_default(const std::function<void(const std::string&)>& done);

 private:
  // Sets home_ unless Slack cannot be reached.
  void find_home(const std::function<void()>& done);

  FeatureContext& context_;
  std::optional<std::string> home_;  // The configured bot token's installation. Empty if none.
};

// Reads the tenant from a response of auth.test.
[[nodiscard]] Tenant tenant_of_token(const nlohmann::json& response);

}  // namespace slack
