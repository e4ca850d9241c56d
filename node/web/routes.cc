#include "node/web/routes.h"

#include <array>

#include "node/admin/apply.h"
#include "node/admin/apply_plan.h"
#include "node/admin/grants.h"
#include "node/admin/providers.h"
#include "node/admin/service_tokens.h"
#include "node/findings/peers.h"
#include "node/findings/status.h"
#include "node/web/console_site.h"
#include "node/web/sessions.h"
#include "slack/base/json/json_reader.h"
#include "slack/features.h"

namespace node {
namespace {

using slack::Access;

void serve_console(AdminContext& context, const AdminRequest& request) {
  send_console_file(context, request, request.rest);
}

void serve_openapi(AdminContext& context, const AdminRequest& request) {
  send_console_file(context, request, "openapi.yaml");
}

void redirect_to_console(AdminContext& context, const AdminRequest& request) {
  context.effects.replies.push_back(
      {request.http.exchange, 302, "text/plain", "", false, {{"Location", "ui/"}}});
}

nlohmann::json findings_json(const Findings& found) {
  nlohmann::json findings = nlohmann::json::array();
  for (const Finding& finding : found) {
    findings.push_back({{"name", finding.code},
                        {"what", finding.message},
                        {"todo", finding.remedy},
                        {"wrong", finding.is_problem}});
  }
  return findings;
}

void serve_cluster(AdminContext& context, const AdminRequest& request) {
  const nlohmann::json status =
      slack::parse_json(to_json(context.status())).value_or(nlohmann::json::object());
  const slack::ClusterView cluster = context.cluster();
  Findings found = check_reach(cluster.peers - cluster.reachable, cluster.peers - 1);
  append_findings(found, check_status(status, slack::string_at(status, "software")));
  answer(context, request, {{"status", status}, {"findings", findings_json(found)}});
}

// These cost much more than the cluster's findings, so the console asks for them less often.
void serve_health(AdminContext& context, const AdminRequest& request) {
  const auto get = [&](const std::string& target) -> nlohmann::json {
    const HttpReply reply = get_route(context, request, target);
    if (reply.status == 403 || reply.status == 404) return nlohmann::json::object();
    nlohmann::json body = slack::parse_json(reply.body).value_or(nullptr);
    if (reply.status != 200) return slack::string_at(body, "error");
    return body;
  };
  Findings found;
  for (const slack::HealthCheck& check : slack::app_hooks().health_checks)
    append_findings(found, check.run(get));
  answer(context, request, {{"findings", findings_json(found)}});
}

constexpr std::array kWebRoutes{
    AdminRoute{"GET", "/ui", Access::kOpen, "Redirect to the console", redirect_to_console},
    AdminRoute{"GET", "/ui/*", Access::kOpen, "Read a file of the console", serve_console},
    AdminRoute{"GET", "/api/v1/openapi.yaml", Access::kOpen, "Describe the API", serve_openapi},
    AdminRoute{"GET", "/api/v1/cluster", Access::kReader,
               "Show this peer's status and health findings", serve_cluster},
    AdminRoute{"GET", "/api/v1/health", Access::kReader,
               "Show the findings about paging, settings and deliveries", serve_health},
    AdminRoute{"GET", "/api/v1/sign-in", Access::kOpen, "List the ways to sign in",
               serve_sign_in_methods},
    AdminRoute{"POST", "/api/v1/session", Access::kOpen, "Sign in: {token} or {link}",
               serve_sign_in},
    AdminRoute{"GET", "/api/v1/session", Access::kViewer, "Show the caller and this peer's state",
               serve_session},
    AdminRoute{"DELETE", "/api/v1/session", Access::kViewer, "Sign out", serve_sign_out},
    AdminRoute{"GET", "/api/v1/sign-ins", Access::kOperator, "List who is signed in",
               serve_sign_ins},
    AdminRoute{"DELETE", "/api/v1/sign-ins/", Access::kOperator,
               "End all sessions of a user or a token; ?wait=local|N|all", serve_revoke_sign_ins},
    AdminRoute{"GET", "/api/v1/configuration", Access::kResponder,
               "Read settings, as an operator or a manager; ?section=SECTION&name=NAME",
               serve_section},
    AdminRoute{"POST", "/api/v1/configuration", Access::kResponder,
               "Apply settings, as an operator or a manager; ?if_version=V", serve_apply,
               kConsoleApplyBytesMax, BodyFormat::kRaw},
    AdminRoute{"GET", "/api/v1/providers", Access::kOperator, "List the paging providers",
               serve_providers},
    AdminRoute{"PATCH", "/api/v1/providers/{}", Access::kOperator,
               "Set a provider for the cluster; ?wait=local|N|all", serve_set_provider,
               crdt::kValueBytesMax, BodyFormat::kRaw},
    AdminRoute{"DELETE", "/api/v1/providers/{}", Access::kOperator,
               "Remove the cluster's settings of a provider", serve_remove_provider},
    AdminRoute{"GET", "/api/v1/tokens", Access::kOperator, "List the granted tokens", serve_admins},
    AdminRoute{"POST", "/api/v1/tokens", Access::kOperator, "Grant a new token: {name, role}",
               serve_new_token},
    AdminRoute{"POST", "/api/v1/services/{}/tokens", Access::kResponder,
               "Grant a monitor's token, as an operator or a manager: {routing_key}",
               serve_new_service_token},
    AdminRoute{"GET", "/api/v1/services/{}/tokens", Access::kResponder,
               "List a service's tokens, as an operator or a manager", serve_service_tokens},
    AdminRoute{"POST", "/api/v1/services/{}/tokens/revoke", Access::kResponder,
               "Revoke a monitor's token, as an operator or a manager: {name}",
               serve_revoke_service_token},
    AdminRoute{"POST", "/api/v1/tokens/revoke", Access::kOperator, "Revoke a token: {name}",
               serve_revoke},
};

}  // namespace

std::span<const AdminRoute> web_routes() { return kWebRoutes; }

}  // namespace node
