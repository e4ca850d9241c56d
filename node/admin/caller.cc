#include "node/admin/caller.h"

#include <algorithm>

#include "node/admin/apply.h"
#include "node/admin/grants.h"
#include "node/admin/local_sessions.h"
#include "node/core/sender_token.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/oncall/admission.h"
#include "slack/domain/oncall/service_keys.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/oncall/teams.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/route.h"
#include "slack/runtime/feature/web_page.h"

namespace node {
namespace {

constexpr std::string_view kGrantsUnknown =
    "this peer cannot check granted tokens or sign-ins at the moment; use operator.token or "
    "reader.token from its data directory, or try another peer";
constexpr std::string_view kSenderNeedsToken =
    "a monitor needs a token that is not revoked, from `muster admins grant NAME --role "
    "alerts`; send it as \"Authorization: Bearer TOKEN\", as the password of basic authentication, "
    "as ?token=TOKEN, or as PagerDuty's routing_key; a token named OLD.v2 keeps the service and "
    "the alerts of OLD";
constexpr std::string_view kOnlySendersOmitBearer =
    "only a token with the role alerts may be in a URL, a body or basic authentication, where "
    "others can see it; grant one with `muster admins grant NAME --role alerts`";

std::optional<AccessRefusal> identify_session(AdminContext& context, const HttpRequest& http,
                                              const slack::Credential& cookie, Identity& identity) {
  if (!knows_grants(context)) return AccessRefusal{503, std::string(kGrantsUnknown)};
  const auto document = context.repository.copy_of(cookie.key());
  if (!document) return AccessRefusal{503, document.error().message};
  const auto session =
      find_sign_in(*document, slack::SignInKind::kSession, cookie.secret, admin_time(context));
  if (!session || !token_still_granted(context, *session)) {
    return AccessRefusal{401,
                         "this sign-in has ended, or has not reached this peer; sign in again"};
  }
  if (is_deactivated(context, session->caller))
    return AccessRefusal{401, std::string(kDeactivatedRefusal)};
  if (http.method != "GET" && !http.csrf) return AccessRefusal{403, std::string(kCsrfRefusal)};
  identity.caller = present_caller(context, session->caller);
  return std::nullopt;
}

struct TokenSearch {
  std::optional<AdminToken> token;
  bool grants_unknown = false;
};

std::optional<AdminToken> find_service_key(AdminContext& context, std::string_view key) {
  const std::string service = slack::oncall::service_with_key(view_of_peer(context), key);
  if (service.empty()) return std::nullopt;
  return AdminToken{
      slack::oncall::key_sender_name(service, slack::oncall::hash_of_service_key(key)),
      AdminRole::kAlerts, hash_token(key)};
}

bool reads_grants(AdminContext& context) {
  return context.unavailable.empty() &&
         context.repository.document(slack::documents::kGrants.key()).has_value();
}

TokenSearch search_tokens(AdminContext& context, std::string_view authorization, bool from_sender) {
  if (const AdminToken* own = find_token(authorization, context.config.admin_tokens)) return {*own};
  if (!reads_grants(context)) return {std::nullopt, true};
  auto token = find_granted(context.repository, authorization);
  if (!token && from_sender) token = find_service_key(context, bearer_token(authorization));
  // An old copy may lack a revocation. That is worth the risk only for alerts.
  const bool is_sender = token && token->role == AdminRole::kAlerts;
  if (!is_sender && context.has_old_copy) return {std::nullopt, true};
  return {std::move(token)};
}

}  // namespace

bool token_still_granted(AdminContext& context, const slack::SignIn& session) {
  if (session.token_hash.empty()) return !is_from_replaced_token(context.config, session);
  AdminToken token{session.caller.name, session.caller.role};
  if (session.token_hash.size() != token.hash.size()) return false;
  std::ranges::copy(session.token_hash, token.hash.begin());
  return is_granted(context.repository, token);
}

bool is_deactivated(AdminContext& context, const slack::Caller& caller) {
  return !caller.user.empty() &&
         slack::oncall::OnCallSetup(view_of_peer(context)).is_deactivated(caller.user);
}

slack::Caller present_caller(AdminContext& context, const slack::Caller& caller) {
  slack::oncall::OnCallSetup setup(view_of_peer(context));
  return with_present_rights(setup, caller);
}

bool refuse_unless_manager(AdminContext& context, const AdminRequest& request) {
  const slack::Caller& caller = request.caller;
  if (caller.role == slack::Role::kOperator) return false;
  slack::oncall::OnCallSetup setup(view_of_peer(context));
  if (!caller.guest && !slack::oncall::Teams(setup).managed_by(caller.user).empty()) return false;
  refuse(context, request, 403, "this needs the role operator, or a team's manager");
  return true;
}

std::string console_author(const slack::Caller& caller) {
  constexpr std::size_t kNameBytesMax = 48;  // A replacement character can add two.
  return slack::to_valid_utf8(caller.name.substr(0, kNameBytesMax)).append(kConsoleAuthorSuffix);
}

bool knows_grants(AdminContext& context) { return reads_grants(context) && !context.has_old_copy; }

std::optional<AdminToken> find_valid_token(AdminContext& context, std::string_view authorization) {
  return search_tokens(context, authorization, false).token;
}

std::optional<slack::Credential> session_credential(const HttpRequest& http) {
  return slack::Credential::parse(slack::cookie_in(http.cookie, kSessionCookie));
}

std::optional<AccessRefusal> identify(AdminContext& context, const HttpRequest& http,
                                      Identity& identity) {
  const bool versioned = http.target.starts_with(slack::kApiPrefix);
  const bool from_sender = slack::is_delivery_path(http.target);
  const std::string authorization = sender_authorization(http);
  if (bearer_token(authorization).empty()) {
    const auto cookie = versioned ? session_credential(http) : std::nullopt;
    if (cookie) return identify_session(context, http, *cookie, identity);
    if (from_sender) return AccessRefusal{401, std::string(kSenderNeedsToken)};
    return AccessRefusal{401,
                         "this route requires a token; send \"Authorization: Bearer TOKEN\" with "
                         "operator.token or reader.token from the peer's data directory, or with a "
                         "token from `muster admins grant`"};
  }
  const TokenSearch found = search_tokens(context, authorization, from_sender);
  if (found.token) {
    if (authorization != http.authorization && found.token->role != AdminRole::kAlerts) {
      return AccessRefusal{403, std::string(kOnlySendersOmitBearer)};
    }
    identity = {*found.token, {found.token->role, found.token->name}};
    return std::nullopt;
  }
  // Alert sources and load balancers retry a 503 at once. The older routes keep their status.
  if (found.grants_unknown)
    return AccessRefusal{versioned || from_sender ? 503 : 401, std::string(kGrantsUnknown)};
  if (from_sender) return AccessRefusal{401, std::string(kSenderNeedsToken)};
  return AccessRefusal{
      401,
      "this peer does not know this token; use operator.token or reader.token from its data "
      "directory, or a granted token that is not revoked (see `muster admins list`)"};
}

}  // namespace node
