#include "node/admin/service_tokens.h"

#include <algorithm>

#include "node/admin/apply.h"
#include "node/admin/grants.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/teams.h"
#include "slack/runtime/feature/documents.h"

namespace node {
namespace {

constexpr std::size_t kTokenStemCharsMax = 57;  // Leaves room for the random part of a name.

// A token's name is never freed, so managers must not be able to use them all.
constexpr std::size_t kGrantsPerManagerMax = 100;
constexpr std::size_t kGrantsKeptForOperators = 200;

// Returns the present name of the service in the path, or "" after a refusal.
std::string managed_service(AdminContext& context, const AdminRequest& request) {
  using slack::oncall::kServiceKeys;
  slack::oncall::OnCallSetup setup(view_of_peer(context));
  if (!slack::oncall::Teams(setup).may_edit(request.caller, kServiceKeys, request.rest)) {
    refuse(context, request, 403,
           "this needs the role operator, or a manager of the service's team");
    return "";
  }
  if (setup.service(request.rest))
    return slack::oncall::present_name(setup.reader(), kServiceKeys, request.rest);
  refuse(context, request, 404, "there is no such service");
  return "";
}

// Returns nothing after a refusal.
std::optional<std::vector<nlohmann::json>> tokens_of_service(AdminContext& context,
                                                             const AdminRequest& request) {
  const std::string service = managed_service(context, request);
  const auto rows = service.empty() ? std::nullopt : list_grants(context, request);
  if (!rows) return std::nullopt;
  std::vector<nlohmann::json> own;
  for (const nlohmann::json& row : *rows) {
    if (text_in(row, "service") == service && text_in(row, "role") == "alerts") own.push_back(row);
  }
  return own;
}

// Returns why the manager can grant no further token, or "".
std::string why_no_more_grants(const crdt::Document& grants, const std::string& manager) {
  std::size_t all = 0;
  std::size_t own = 0;
  for_each_below(grants, slack::kTokensPath, [&](const auto&, const auto&, std::string_view name) {
    const crdt::Leaf* grantor = grants.winner(slack::token_grantor_path(crdt::unescape_part(name)));
    ++all;
    if (grantor != nullptr && grantor->value == manager) ++own;
  });
  if (own >= kGrantsPerManagerMax)
    return "a manager can grant " + std::to_string(kGrantsPerManagerMax) +
           " tokens, including revoked ones";
  return all + kGrantsKeptForOperators >= kGrantsMax
             ? "the remaining names of tokens are kept for operators"
             : "";
}

}  // namespace

void serve_service_tokens(AdminContext& context, const AdminRequest& request) {
  if (const auto rows = tokens_of_service(context, request))
    answer(context, request, {{"admins", *rows}});
}

void serve_new_service_token(AdminContext& context, const AdminRequest& request) {
  if (const auto why = why_unwritable(context); !why.empty())
    return refuse(context, request, 503, why);
  const std::string service = managed_service(context, request);
  if (service.empty()) return;
  if (const auto grants = context.repository.document(slack::documents::kGrants.key());
      grants && request.caller.role != slack::Role::kOperator) {
    if (const std::string why = why_no_more_grants(**grants, request.caller.user); !why.empty())
      return refuse(context, request, 409, why + "; use a token that you have, or ask an operator");
  }
  const std::string monitor = text_in(request.body, "monitor");
  if (!monitor.empty() && !slack::is_name(monitor))
    return refuse(context, request, 400, "monitor: expected a name such as grafana");
  const std::string stem = monitor.empty() ? service : service + '-' + monitor;
  // Another peer may be granting one at the same time, so the name is random.
  grant_new_token(
      context, request,
      {{"name", stem.substr(0, kTokenStemCharsMax) + '-' + context.draw_secret().substr(0, 6)},
       {"role", "alerts"},
       {"service", service},
       {"routing_key", slack::true_at(request.body, "routing_key")}});
}

void serve_revoke_service_token(AdminContext& context, const AdminRequest& request) {
  if (const auto why = why_unwritable(context); !why.empty())
    return refuse(context, request, 503, why);
  const auto rows = tokens_of_service(context, request);
  if (!rows) return;
  const auto is_named = [&](const nlohmann::json& row) {
    return text_in(row, "name") == text_in(request.body, "name");
  };
  if (std::ranges::none_of(*rows, is_named))
    return refuse(context, request, 404, "the service has no such token");
  serve_revoke(context, request);
}

}  // namespace node
