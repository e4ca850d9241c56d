#include "slack/workspace/install/oauth_flow.h"

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/people/oidc_settings.h"
#include "slack/runtime/feature/web_page.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/install/oauth_access.h"

namespace slack::install {
namespace {

constexpr std::chrono::seconds kStateLifetime{600};
constexpr std::string_view kOAuthCookie = "muster_oauth";
constexpr std::string_view kForUser = "persona";
constexpr std::string_view kFailedTitle = "Muster was not connected";

std::string state_purpose(std::string_view cookie) { return "oauth " + std::string(cookie); }

// Returns the cookie's value, or "" if it is absent or not hexadecimal.
std::string state_cookie(std::string_view cookies) {
  return crdt::to_hex(crdt::from_hex(cookie_in(cookies, kOAuthCookie)));
}

std::string scope_list(const std::set<std::string_view>& scopes) {
  std::string list;
  for (const std::string_view scope : scopes) list.append(list.empty() ? "" : ",").append(scope);
  return list;
}

RouteResponse try_again(int status, const std::string& reason) {
  return web_page(status, kFailedTitle, reason + ". Open the original link to try again.");
}

}  // namespace

void OAuthFlow::serve(const Step& step, const RouteRequest& request, const Respond& respond) {
  if (!context_.settings().oauth()) {
    return respond(
        web_page(404, "OAuth is not set up",
                 "The Muster operator must set slack.client_id, slack.client_secret_file "
                 "and slack.public_url."));
  }
  step(*this, request, respond);
}

std::string OAuthFlow::callback_url() const {
  return context_.settings().public_url + std::string(kOAuthCallbackPath);
}

RouteResponse OAuthFlow::redirect(const RouteRequest& request) {
  const AppSettings& settings = context_.settings();
  const std::string purpose = to_lower(request.query.at("for"));
  if (!purpose.empty() && purpose != kForUser) {
    return web_page(400, kFailedTitle, "The parameter \"for\" must be \"persona\" or absent.");
  }
  // Keeping an existing cookie lets flows in several tabs succeed.
  std::string cookie = state_cookie(request.cookies);
  if (cookie.empty()) {
    cookie =
        crdt::to_hex(context_.slack().vault().derive("cookie", to_string(context_.unique_id())));
  }
  const std::string state = context_.slack().vault().ticket(state_purpose(cookie), purpose,
                                                            context_.slack_time() + kStateLifetime);
  std::string url = settings.authorize_url + '?' + form_encode("client_id", settings.client_id);
  // Single sign-on finds users by their e-mail addresses.
  const std::string bot_scopes =
      scope_list(scopes_.bot) +
      (settings.of<OidcSettings>().issuer.empty() ? "" : ",users:read.email");
  url += '&' + (purpose.empty() ? form_encode("scope", bot_scopes)
                                : form_encode("user_scope", scope_list(scopes_.user)));
  url += '&' + form_encode("redirect_uri", callback_url()) + "&state=" + state;
  if (const auto team = request.query.at("team"); is_slack_id(team)) {
    url += '&' + form_encode("team", team);
  }
  cookie += "; Path=/; HttpOnly; SameSite=Lax; Max-Age=" + std::to_string(kStateLifetime.count());
  if (settings.public_url.starts_with("https:")) cookie += "; Secure";
  return {302,
          "text/plain",
          {},
          {{"Location", url}, {"Set-Cookie", std::string(kOAuthCookie) + '=' + cookie}}};
}

void OAuthFlow::redeem_code(const RouteRequest& request, const Respond& respond) {
  const std::string_view code = request.query.at("code");
  if (code.empty()) return respond(try_again(400, "Access was not granted in Slack"));
  const auto purpose =
      context_.slack().vault().redeem(state_purpose(state_cookie(request.cookies)),
                                      request.query.at("state"), context_.slack_time());
  if (!purpose) {
    return respond(try_again(400,
                             "This request has expired, or was started in another browser, or "
                             "cookies are disabled"));
  }
  context_.slack().call_soon(
      {.method = kOAuthAccess, .bot = false},
      access_arguments(context_.settings(), {{"code", code}, {"redirect_uri", callback_url()}}),
      [this, for_user = *purpose == kForUser, respond](const ApiOutcome& outcome) {
        accept(outcome, for_user, respond);
      });
}

void OAuthFlow::accept(const ApiOutcome& outcome, bool for_user, const Respond& respond) {
  if (outcome.verdict != ApiVerdict::kDone) {
    context_.warn("oauth.v2.access failed: " + outcome.error);
    return respond(try_again(outcome.transient() ? 502 : 400,
                             "Slack did not confirm the request (" + outcome.error + ")"));
  }
  const nlohmann::json response = outcome.json();
  const Tenant tenant{string_at(child(response, "team"), "id"),
                      string_at(child(response, "enterprise"), "id"),
                      true_at(response, "is_enterprise_install")};
  workspaces_.check_allowed(tenant, [=, this](const crdt::Result<bool>& allowed) {
    if (!allowed) return respond(try_again(502, allowed.error().message));
    if (*allowed) return respond(store(outcome, tenant, for_user));
    const std::string id = context_.installation_of(tenant);
    context_.warn("refused an OAuth grant from " + id + ", which slack.workspaces does not list");
    respond(web_page(403, kFailedTitle,
                     "This workspace may not use this Muster cluster. Its operator can add " + id +
                         " to slack.workspaces."));
  });
}

RouteResponse OAuthFlow::store(const ApiOutcome& outcome, const Tenant& tenant, bool for_user) {
  const nlohmann::json response = outcome.json();
  const nlohmann::json& source = for_user ? child(response, "authed_user") : response;
  const Account account = for_user
                              ? Account{context_.installation_of(tenant), string_at(source, "id")}
                              : Account{tenant.installation()};
  const OAuthToken token = read_token(source, outcome.date.value_or(context_.slack_time()));
  if (token.access.empty() || !is_slack_id(account.installation) || !is_slack_id(account.user)) {
    return try_again(502, "Slack did not return a token");
  }
  if (!TokenStore(context_).grant(account, token)) {
    return try_again(500, "The token could not be stored");
  }
  context_.count("oauth_grants");
  context_.log({}, "stored a new OAuth token for " + account.name());
  if (!for_user) {
    return web_page(200, "Muster is installed", "You can close this page and return to Slack.");
  }
  return web_page(200, "Your profile is connected",
                  "Your name and picture now follow your status emoji. Type /persona in Slack to "
                  "choose them, to pause or to disconnect.");
}

}  // namespace slack::install
