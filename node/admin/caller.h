// Authenticates requests to the admin listener, by bearer token or by session cookie.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "node/admin/api.h"
#include "slack/runtime/feature/sign_in.h"

namespace node {

inline constexpr std::string_view kSessionCookie = "muster_session";

// Slack's time if a recent request showed it, or else the cluster's.
[[nodiscard]] inline crdt::WallTime admin_time(const AdminContext& context) {
  if (context.slack_now) return *context.slack_now;
  return context.peer == nullptr ? context.now.wall : context.peer->cluster_time(context.now);
}

struct Identity {
  AdminToken token{};  // Has no role if the caller sent a cookie, or no credentials.
  slack::Caller caller{};
};

struct AccessRefusal {
  int status = 0;
  std::string why;
};

// Returns the token that an Authorization header holds, if it is valid. A peer that may lack recent
// revocations accepts only its local tokens.
[[nodiscard]] std::optional<AdminToken> find_valid_token(AdminContext& context,
                                                         std::string_view authorization);
// Whether this peer's copy of the grants is readable and can be trusted to be current.
[[nodiscard]] bool knows_grants(AdminContext& context);

// A session that began with a token ends when that token is revoked, or when its peer replaces it.
[[nodiscard]] bool token_still_granted(AdminContext& context, const slack::SignIn& session);
// Whether an operator or Slack has deactivated the user. That ends their sessions.
[[nodiscard]] bool is_deactivated(AdminContext& context, const slack::Caller& caller);
inline constexpr std::string_view kDeactivatedRefusal = "this account is deactivated";
// See slack::oncall::with_present_rights().
[[nodiscard]] slack::Caller present_caller(AdminContext& context, const slack::Caller& caller);
// Returns true, and refuses the request, unless it is from an operator or a team's manager.
[[nodiscard]] bool refuse_unless_manager(AdminContext& context, const AdminRequest& request);

// The author of a change from a session. No token has such a name.
inline constexpr std::string_view kConsoleAuthorSuffix = " (console)";
[[nodiscard]] std::string console_author(const slack::Caller& caller);

[[nodiscard]] std::optional<slack::Credential> session_credential(const HttpRequest& http);

// Fills in `identity`, or returns why the request is refused. Cookies count only below
// slack::kApiPrefix, and only without an Authorization header.
[[nodiscard]] std::optional<AccessRefusal> identify(AdminContext& context, const HttpRequest& http,
                                                    Identity& identity);

// A page of another origin cannot set a custom header, because this server allows no CORS.
inline constexpr std::string_view kCsrfRefusal =
    "a request that uses or sets the session cookie needs the header X-Muster-CSRF";

}  // namespace node
