// Authenticates a workspace admin who calls POST /onboard on the Slack listener.
//
// The bearer token is a ticket from `/persona token` or a Slack user token. It only identifies the
// caller: users.info decides on every request whether that user is an admin.
#pragma once

#include <functional>
#include <string>

#include "slack/runtime/feature/route.h"
#include "slack/workspace/feature/workspaces.h"

namespace slack::persona {

// Issues a ticket to the command's sender, and returns it with instructions.
[[nodiscard]] std::string describe_admin_ticket(FeatureContext& context,
                                                const SlashCommand& command);

class AdminCheck {
 public:
  using OnAdmin = std::function<void(const std::string& installation, const std::string& user)>;

  AdminCheck(FeatureContext& context, Workspaces& workspaces)
      : context_(context), workspaces_(workspaces) {}

  // Calls exactly one of `refuse` and `accept`.
  void authenticate(std::string_view token, const Respond& refuse, const OnAdmin& accept);

 private:
  void check_workspace(const Tenant& tenant, const std::string& user, const Respond& refuse,
                       const OnAdmin& accept);
  void check_role(const std::string& installation, const std::string& user, const Respond& refuse,
                  const OnAdmin& accept);

  FeatureContext& context_;
  Workspaces& workspaces_;
};

}  // namespace slack::persona
