#include "slack/workspace/persona/front/admin_check.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/inbound/slash_command.h"
#include "slack/workspace/users/lookup.h"

namespace slack::persona {
namespace {

constexpr std::string_view kTicketPurpose = "onboard";
constexpr std::chrono::minutes kTicketLifetime{15};
// Anonymous callers cause these calls, so they get a rate limit of their own.
constexpr const char* kUnknownInstallation = "?";

struct TicketHolder {
  Tenant tenant;
  std::string user;

  static auto fields(auto& self) {
    return std::tie(self.tenant.team, self.tenant.enterprise, self.tenant.organization_wide,
                    self.user);
  }
};

RouteResponse unauthenticated() {
  RouteResponse response =
      error_response(401,
                     "send \"Authorization: Bearer TOKEN\" with a current token from /persona "
                     "token, or with your Slack user token; operators use the admin listener");
  response.headers.emplace_back("WWW-Authenticate", "Bearer realm=\"muster\"");
  return response;
}

RouteResponse unverified(const std::string& reason) {
  return error_response(502, "cannot verify the caller with Slack: " + reason);
}

}  // namespace

std::string describe_admin_ticket(FeatureContext& context, const SlashCommand& command) {
  if (!context.settings().oauth()) return "Your Muster operator has not set up OAuth.";
  const std::string ticket = context.slack().vault().ticket(
      kTicketPurpose, pack(TicketHolder{command.tenant(), command.user_id}),
      command.signed_at + kTicketLifetime);
  return "If you are a workspace admin, this command works for the next " +
         std::to_string(kTicketLifetime.count()) + " minutes:\n```curl -H 'Authorization: Bearer " +
         ticket + "' --data-binary @users.json " + context.settings().public_url + "/onboard```";
}

void AdminCheck::authenticate(std::string_view token, const Respond& refuse,
                              const OnAdmin& accept) {
  if (const auto ticket =
          context_.slack().vault().redeem(kTicketPurpose, token, context_.slack_time())) {
    const auto holder = unpack<TicketHolder>(*ticket);
    return check_workspace(holder.tenant, holder.user, refuse, accept);
  }
  const bool printable = std::ranges::all_of(token, [](char c) { return c > ' ' && c <= '~'; });
  if (!token.starts_with("xox") || !printable) return refuse(unauthenticated());
  const auto identified = [=, this](const ApiOutcome& outcome) {
    if (outcome.transient()) return refuse(unverified(outcome.error));
    if (outcome.verdict != ApiVerdict::kDone) return refuse(unauthenticated());
    const nlohmann::json identity = outcome.json();
    check_workspace(tenant_of_token(identity), string_at(identity, "user_id"), refuse, accept);
  };
  context_.slack().call_soon({kUnknownInstallation, kTestAuth, {}, std::string(token)}, "{}",
                             identified);
}

void AdminCheck::check_workspace(const Tenant& tenant, const std::string& user,
                                 const Respond& refuse, const OnAdmin& accept) {
  workspaces_.check_allowed(tenant, [=, this](const crdt::Result<bool>& allowed) {
    if (!allowed) return refuse(unverified(allowed.error().message));
    const std::string installation = context_.installation_of(tenant);
    if (*allowed && is_slack_id(installation))
      return check_role(installation, user, refuse, accept);
    refuse(error_response(403, "your workspace may not use this Muster cluster"));
  });
}

void AdminCheck::check_role(const std::string& installation, const std::string& user,
                            const Respond& refuse, const OnAdmin& accept) {
  const auto described = [=](const users::LookupResult& answer) {
    if (!answer.membership && answer.outcome.error != "user_not_found")
      return refuse(unverified(answer.outcome.error));
    // In an organization-wide installation, the pairs of all workspaces are stored together.
    if (!answer.membership || !answer.membership->administers(installation)) {
      return refuse(error_response(
          403, "only an admin or owner of " + installation + " may onboard its users"));
    }
    accept(installation, user);
  };
  users::lookup(context_, {.installation = installation, .user = user, .recorded = false},
                described);
}

}  // namespace slack::persona
