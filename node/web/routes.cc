#include "node/web/routes.h"

#include <vector>

#include "node/admin/apply.h"
#include "node/admin/apply_plan.h"
#include "node/admin/feature_checks.h"
#include "node/admin/grants.h"
#include "node/admin/rehearsal.h"
#include "node/admin/service_tokens.h"
#include "node/admin/shared_settings.h"
#include "node/findings/cluster.h"
#include "node/findings/peers.h"
#include "node/findings/status.h"
#include "node/mcp/endpoint.h"
#include "node/web/console_site.h"
#include "node/web/sessions.h"
#include "slack/base/json/exact_json.h"
#include "slack/base/json/json_reader.h"
#include "slack/runtime/feature/long_work.h"

namespace node {
namespace {

using slack::Access;
using slack::any_parameters;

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
  for (const Finding& finding : found) findings.push_back(finding_json(finding));
  return findings;
}

void serve_cluster(AdminContext& context, const AdminRequest& request) {
  const nlohmann::json status =
      slack::parse_json(to_json(context.status())).value_or(nlohmann::json::object());
  const slack::ClusterView cluster = context.cluster();
  Findings found = check_reach(cluster.peers - cluster.reachable, cluster.peers - 1);
  append_findings(found, check_status(status, slack::string_at(status, "software")));
  const ClusterHealth health = context.cluster_health();
  nlohmann::json peers = nlohmann::json::array();
  for (const PeerHealth& peer : health.peers) peers.push_back(peer_health_json(health, peer));
  answer(context, request,
         {{"status", status},
          {"findings", findings_json(found)},
          {"peers", peers},
          {"peer_findings", peer_findings_json(health)}});
}

// These cost much more than the cluster's findings, so the console asks for them less often.
void serve_health(AdminContext& context, const AdminRequest& request) {
  static constexpr slack::LongKind kReports{"this peer is running too many checks; try again",
                                            slack::LongKind::Order::kOneByOne, 256};
  const auto send = [exchange = request.http.exchange](AdminContext& later, const Findings& found) {
    later.effects.replies.push_back(
        {exchange, 200, kJson, slack::exact_json_text({{"findings", findings_json(found)}})});
  };
  if (!context.queue_long(kReports, check_features(request.caller, send)))
    refuse(context, request, 503, kReports.refusal);
}

}  // namespace

std::span<const slack::Route> web_routes() {
  static const std::vector<slack::Route> kWebRoutes{
      {"GET", "/ui", Access::kOpen, "Redirect to the console", on_node(redirect_to_console),
       any_parameters()},
      {"GET", "/ui/*", Access::kOpen, "Read a file of the console", on_node(serve_console),
       any_parameters({"v"})},
      {"GET", "/api/v1/openapi.yaml", Access::kOpen, "Describe the API", on_node(serve_openapi)},
      {"GET", "/api/v1/cluster", Access::kReader, "Show this peer's status and health findings",
       on_node(serve_cluster)},
      {"GET", "/api/v1/health", Access::kReader,
       "Show the findings about paging, settings and deliveries", on_node(serve_health)},
      {"GET", "/api/v1/sign-in", Access::kOpen, "List the ways to sign in",
       on_node(serve_sign_in_methods)},
      {"POST", "/api/v1/session", Access::kOpen, "Sign in: {token} or {link}",
       on_node(serve_sign_in)},
      {"GET", "/api/v1/session", Access::kViewer, "Show the caller and this peer's state",
       on_node(serve_session)},
      {"DELETE", "/api/v1/session", Access::kViewer, "Sign out", on_node(serve_sign_out)},
      {"POST", "/operator-link", Access::kOperator, "Make a sign-in link for this peer's operator",
       on_node(serve_operator_link)},
      {"GET", "/api/v1/sign-ins", Access::kOperator, "List who is signed in",
       on_node(serve_sign_ins), slack::QueryNames({"after"})},
      {"DELETE", "/api/v1/sign-ins/", Access::kOperator,
       "End all sessions of a user or a token; ?wait=local|N|all", on_node(serve_revoke_sign_ins),
       slack::QueryNames({"wait", "timeout"})},
      {"GET", "/api/v1/configuration", Access::kFullSignIn,
       "Read settings, as an operator or a manager; ?section=SECTION&name=NAME",
       on_node(serve_section), slack::QueryNames({"section", "name"})},
      {"POST", "/api/v1/configuration", Access::kPlanner,
       "Apply settings as an operator or a manager, or preview them; ?dry_run=true&if_version=V",
       on_node(serve_apply, BodyFormat::kRaw),
       slack::QueryNames({"dry_run", "prune", "strict", "user", "file", "message", "if_version",
                          "wait", "timeout"}),
       kApplyFileBytesMax},
      {"POST", "/api/v1/mcp", Access::kViewer, "Serve an agent over the Model Context Protocol",
       on_node(mcp::serve, BodyFormat::kRaw), slack::QueryNames(), mcp::kMessageBytesMax},
      {"POST", "/api/v1/rehearsal", Access::kOperator,
       "Rehearse who would be woken, and stream the progress and the result",
       on_node(serve_rehearsal)},
      {"GET", "/api/v1/providers", Access::kOperator, "List the paging providers",
       on_node(serve_providers)},
      {"PATCH", "/api/v1/providers/{}", Access::kOperator,
       "Set a provider for the cluster; ?wait=local|N|all",
       on_node(serve_set_section, BodyFormat::kRaw),
       slack::QueryNames({"confirm", "wait", "timeout"}), crdt::kValueBytesMax},
      {"DELETE", "/api/v1/providers/{}", Access::kOperator,
       "Remove the cluster's settings of a provider", on_node(serve_remove_section),
       slack::QueryNames({"confirm", "wait", "timeout"})},
      {"PATCH", "/api/v1/tracker", Access::kOperator,
       "Set the tracker for the cluster; ?wait=local|N|all",
       on_node(serve_set_section, BodyFormat::kRaw), slack::QueryNames({"wait", "timeout"})},
      {"DELETE", "/api/v1/tracker", Access::kOperator, "Remove the cluster's tracker",
       on_node(serve_remove_section), slack::QueryNames({"wait", "timeout"})},
      {"GET", "/api/v1/tokens", Access::kOperator, "List the granted tokens",
       on_node(serve_admins)},
      {"POST", "/api/v1/tokens", Access::kOperator, "Grant a new token: {name, role}",
       on_node(serve_new_token), slack::QueryNames({"wait", "timeout"})},
      {"POST", "/api/v1/services/{}/tokens", Access::kFullSignIn,
       "Grant a monitor's token, as an operator or a manager: {monitor, routing_key}",
       on_node(serve_new_service_token), slack::QueryNames({"wait", "timeout"})},
      {"GET", "/api/v1/services/{}/tokens", Access::kFullSignIn,
       "List a service's tokens, as an operator or a manager", on_node(serve_service_tokens)},
      {"POST", "/api/v1/services/{}/tokens/revoke", Access::kFullSignIn,
       "Revoke a monitor's token, as an operator or a manager: {name}",
       on_node(serve_revoke_service_token), slack::QueryNames({"wait", "timeout"})},
      {"POST", "/api/v1/tokens/revoke", Access::kOperator, "Revoke a token: {name}",
       on_node(serve_revoke), slack::QueryNames({"wait", "timeout"})},
  };
  return kWebRoutes;
}

}  // namespace node
