#include "slack/features/sign_on/oidc_flow.h"

#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/form.h"
#include "slack/base/text/sha256.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/admission.h"
#include "slack/domain/sites/addresses.h"
#include "slack/domain/sites/published.h"
#include "slack/features/sign_on/find_user.h"
#include "slack/runtime/feature/refusal.h"
#include "slack/runtime/feature/web_page.h"

namespace slack::sign_on {
namespace {

constexpr std::string_view kFlowCookie = "muster_oidc";
constexpr std::size_t kFlowSecretChars = 64;
constexpr std::chrono::seconds kFlowLifetime{900};
constexpr std::chrono::hours kDiscoveryLifetime{1};
constexpr std::chrono::seconds kOidcTimeout{8};

std::string flow_value(const std::string& secret, std::string_view name) {
  return to_base64url(hmac_sha256(secret, name));
}

bool is_registered(const AppSettings& settings, const std::string& site, const std::string& url) {
  const auto names_site = [&](const std::string& one) { return equal_ignoring_case(one, site); };
  return url == settings.console_url ||
         std::ranges::any_of(settings.of<OidcSettings>().sites, names_site);
}

std::string identifying_claim(const OidcSettings& settings) {
  return settings.user_claim.empty() ? settings.email_claim : settings.user_claim;
}

crdt::Result<std::string> user_of_claims(FeatureContext& context, const OidcSettings& settings,
                                         const nlohmann::json& claims) {
  const std::string value = string_at(claims, identifying_claim(settings));
  if (value.empty())
    return crdt::Error("the provider did not send the claim " + identifying_claim(settings));
  if (!settings.user_claim.empty()) {
    if (PersonId(value).is_person()) return value;
    return crdt::Error("the claim " + settings.user_claim + " is not a Slack user id");
  }
  // Entra has a claim of its own for that. Neither says anything about another claim's address.
  const bool verified = settings.email_claim == "email" &&
                        (true_at(claims, "email_verified") || true_at(claims, "xms_edov") ||
                         string_at(claims, "email_verified") == "true");
  if (!verified && !settings.trust_email) {
    return crdt::Error(
        "the provider has not verified the e-mail address, and oidc.trust_email is off");
  }
  return find_user_by_mail(context, value);
}

}  // namespace

void OidcFlow::start(const RouteRequest& request, const Respond& respond) {
  const auto place = sites::place_with_host(context_, request.host);
  if (place && !is_registered(context_.settings(), place->site, place->url))
    return respond(leave_site(*place));
  discover({context_.settings().of<OidcSettings>(), context_.draw_secret(), respond,
            std::string(request.host)},
           [this](const Attempt& known) { redirect(known); });
}

void OidcFlow::finish(const RouteRequest& request, const Respond& respond) {
  Attempt attempt{context_.settings().of<OidcSettings>(),
                  std::string(cookie_in(request.cookies, kFlowCookie)), respond,
                  std::string(request.host)};
  if (attempt.secret.size() != kFlowSecretChars ||
      request.query.at("state") != flow_value(attempt.secret, "state")) {
    return fail(attempt, 400,
                "the state does not match; the sign-in has expired, or began in another browser or "
                "at another address");
  }
  if (request.query.at("code").empty()) {
    return fail(attempt, 403, "the provider answered " + quote_typed(request.query.at("error")));
  }
  discover(std::move(attempt),
           [this, code = std::string(request.query.at("code")),
            issuer = std::string(request.query.at("iss"))](const Attempt& known) {
             if (issuer.empty() || issuer == known.provider.issuer) return redeem_code(known, code);
             fail(known, 403, "the response has another issuer");
           });
}

void OidcFlow::ask_provider(const Attempt& attempt, HttpCall call, Step next,
                            std::optional<HttpCall> second_try) {
  if (requests_ == kRequestsMax) return fail(attempt, 429, "too many people are signing in");
  ++requests_;
  call.timeout = kOidcTimeout;
  call.headers.emplace_back("Accept", "application/json");
  context_.request(std::move(call), [this, attempt, next = std::move(next),
                                     second_try = std::move(second_try)](const HttpResult& result) {
    --requests_;
    // Userinfo can come as a signed token.
    const nlohmann::json body = parse_json(result.body).value_or(claims_in(result.body));
    if (result.status == 200) return next(body);
    const std::string error = string_at(body, "error");
    if (second_try && result.status / 100 == 4 && error != "invalid_grant")
      return ask_provider(attempt, *second_try, next);
    if (result.status == 0)
      return fail(attempt, 502, "the provider did not answer: " + result.error);
    const std::string refusal =
        with_reason("the provider answered HTTP " + std::to_string(result.status), result);
    // Anyone can cause this one, with a code that they have made up.
    if (result.status < 500 && error != "invalid_grant")
      context_.warn("single sign-on failed: " + refusal);
    fail(attempt, result.status >= 500 ? 502 : 403, refusal);
  });
}

void OidcFlow::discover(Attempt attempt, const std::function<void(const Attempt&)>& next) {
  if (provider_ && provider_url_ == attempt.settings.issuer &&
      context_.now().steady < provider_until_) {
    attempt.provider = *provider_;
    return next(attempt);
  }
  ask_provider(attempt, {.url = discovery_url(attempt.settings), .method = "GET"},
               [this, attempt, next](const nlohmann::json& document) {
                 const auto provider = read_discovery(document, attempt.settings);
                 if (!provider) return fail(attempt, 502, provider.error().message);
                 provider_ = *provider;
                 provider_url_ = attempt.settings.issuer;
                 provider_until_ = context_.now().steady + kDiscoveryLifetime;
                 discover(attempt, next);
               });
}

RouteResponse OidcFlow::leave_site(const sites::Place& place) const {
  const AppSettings& settings = context_.settings();
  for (const sites::Address& one : sites::addresses_for_links(context_, settings.console_url)) {
    if (is_registered(settings, one.site, one.url))
      return redirect_to(crdt::concat(one.url, kOidcStartPath));
  }
  return web_page(503, "Single sign-on does not work at this address",
                  crdt::concat("Go back to the console to request a link.\n\nAn operator can "
                               "register ",
                               place.url, kOidcCallbackPath, " with the provider, and then add ",
                               place.site, " to oidc.sites."));
}

std::string OidcFlow::callback_url(const Attempt& attempt) const {
  const auto place = sites::place_with_host(context_, attempt.host);
  return crdt::concat(place ? place->url : context_.settings().console_url, kOidcCallbackPath);
}

void OidcFlow::redirect(const Attempt& attempt) const {
  const std::string& endpoint = attempt.provider.authorization_endpoint;
  const std::string verifier = flow_value(attempt.secret, "verifier");
  RouteResponse response = redirect_to(
      endpoint + (!endpoint.contains('?') ? '?' : '&') +
      encode_form({{"response_type", "code"},
                   {"client_id", attempt.settings.client_id},
                   {"redirect_uri", callback_url(attempt)},
                   {"scope", "openid email profile"},
                   {"state", flow_value(attempt.secret, "state")},
                   {"nonce", flow_value(attempt.secret, "nonce")},
                   {"code_challenge", to_base64url(crdt::from_hex(sha256_hex(verifier)))},
                   {"code_challenge_method", "S256"}}));
  // Its path defaults to the folder of the request's, with any prefix that a proxy has removed.
  response.headers.emplace_back(
      "Set-Cookie",
      std::string(kFlowCookie) + '=' + attempt.secret +
          "; HttpOnly; SameSite=Lax; Max-Age=" + std::to_string(kFlowLifetime.count()) +
          (callback_url(attempt).starts_with("https:") ? "; Secure" : ""));
  attempt.respond(std::move(response));
}

void OidcFlow::redeem_code(const Attempt& attempt, const std::string& code) {
  const OidcSettings& settings = attempt.settings;
  HttpCall call{.url = attempt.provider.token_endpoint,
                .body = encode_form({{"grant_type", "authorization_code"},
                                     {"code", code},
                                     {"redirect_uri", callback_url(attempt)},
                                     {"code_verifier", flow_value(attempt.secret, "verifier")}}),
                .content_type = "application/x-www-form-urlencoded"};
  std::optional<HttpCall> unencoded;
  if (attempt.provider.takes_basic_auth) {
    const auto encoded = [](const std::string& text) { return form_encode("", text).substr(1); };
    const std::string login = encoded(settings.client_id) + ':' + encoded(settings.client_secret);
    // RFC 6749 says to encode both, but LemonLDAP::NG and Glewlwyd do not decode them.
    if (const std::string plain = settings.client_id + ':' + settings.client_secret; plain != login)
      unencoded.emplace(call).headers.emplace_back("Authorization", "Basic " + to_base64(plain));
    call.headers.emplace_back("Authorization", "Basic " + to_base64(login));
  } else {
    call.body += '&' + encode_form({{"client_id", settings.client_id},
                                    {"client_secret", settings.client_secret}});
  }
  ask_provider(
      attempt, std::move(call),
      [this, attempt](const nlohmann::json& tokens) { take_tokens(attempt, tokens); },
      std::move(unencoded));
}

void OidcFlow::take_tokens(const Attempt& attempt, const nlohmann::json& tokens) {
  const auto claims = read_id_token(string_at(tokens, "id_token"),
                                    {attempt.provider.issuer, attempt.settings.client_id,
                                     flow_value(attempt.secret, "nonce"), context_.cluster_time()});
  if (!claims) return fail(attempt, 403, claims.error().message);
  const std::string access = string_at(tokens, "access_token");
  const bool complete = claims->contains(identifying_claim(attempt.settings)) &&
                        (!attempt.settings.user_claim.empty() || attempt.settings.trust_email ||
                         claims->contains("email_verified") || claims->contains("xms_edov"));
  if (complete || attempt.provider.userinfo_endpoint.empty() || escape_control(access) != access) {
    return sign_in(attempt, *claims);
  }
  ask_provider(attempt,
               {.url = attempt.provider.userinfo_endpoint,
                .headers = {{"Authorization", "Bearer " + access}},
                .method = "GET"},
               [this, attempt, subject = string_at(*claims, "sub")](const nlohmann::json& info) {
                 if (string_at(info, "sub") == subject) return sign_in(attempt, info);
                 fail(attempt, 403, "the provider described another user");
               });
}

void OidcFlow::sign_in(const Attempt& attempt, const nlohmann::json& claims) {
  const auto user = user_of_claims(context_, attempt.settings, claims);
  const auto caller = user ? oncall::admit_user(context_, *user) : user.error();
  if (!caller) return fail(attempt, 403, caller.error().message);
  const auto link = oncall::create_link_for_sign_on(context_, *caller, attempt.host);
  if (!link) return fail(attempt, 503, link.error().message);
  RouteResponse response = redirect_to(*link);
  response.headers.emplace_back("Set-Cookie", std::string(kFlowCookie) + "=; Max-Age=0");
  attempt.respond(std::move(response));
}

// Only the provider's own faults are logged. Other reasons can have a user's address.
void OidcFlow::fail(const Attempt& attempt, int status, const std::string& reason) {
  if (status == 502) context_.warn("single sign-on failed: " + reason);
  attempt.respond(web_page(
      status, "You are not signed in",
      "The reason: " + reason + ".\n\nGo back to the console to try again, or to request a link."));
}

}  // namespace slack::sign_on
