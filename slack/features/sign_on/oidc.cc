#include "slack/features/sign_on/oidc.h"

#include <algorithm>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/typed_text.h"

namespace slack::sign_on {
namespace {

constexpr double kTokenClockSkewSeconds = 120;

std::string_view without_last_slash(std::string_view url) {
  return url.substr(0, url.size() - (url.ends_with('/') ? 1 : 0));
}

bool json_lists(const nlohmann::json& list, std::string_view word) {
  return list.is_array() && std::ranges::any_of(list, [&](const nlohmann::json& item) {
           return item.is_string() && item.get_ref<const std::string&>() == word;
         });
}

}  // namespace

std::string discovery_url(const OidcSettings& settings) {
  return std::string(without_last_slash(settings.issuer)) + "/.well-known/openid-configuration";
}

crdt::Result<OidcProvider> read_discovery(const nlohmann::json& document,
                                          const OidcSettings& settings) {
  const nlohmann::json& methods = child(document, "token_endpoint_auth_methods_supported");
  const OidcProvider provider{
      string_at(document, "issuer"), string_at(document, "authorization_endpoint"),
      string_at(document, "token_endpoint"), string_at(document, "userinfo_endpoint"),
      json_lists(methods, "client_secret_basic") || !json_lists(methods, "client_secret_post")};
  if (without_last_slash(provider.issuer) != without_last_slash(settings.issuer)) {
    return crdt::Error("the provider's issuer is " + quote_typed(provider.issuer) +
                       ", which differs from oidc.url");
  }
  const auto is_usable = [&](const std::string& url) {
    const bool allowed = url.starts_with("https://") ||
                         (url.starts_with("http://") && settings.issuer.starts_with("http://"));
    return allowed &&
           std::ranges::all_of(url, [](char c) { return c > ' ' && c < 0x7f && c != '#'; });
  };
  if (!is_usable(provider.authorization_endpoint) || !is_usable(provider.token_endpoint) ||
      !(provider.userinfo_endpoint.empty() || is_usable(provider.userinfo_endpoint))) {
    return crdt::Error("the provider does not list its endpoints as https:// addresses");
  }
  return provider;
}

nlohmann::json claims_in(std::string_view token) {
  if (std::ranges::count(token, '.') != 2) return {};
  const std::size_t start = token.find('.') + 1;
  return parse_json(from_base64url(token.substr(start, token.rfind('.') - start)))
      .value_or(nullptr);
}

crdt::Result<nlohmann::json> read_id_token(std::string_view token, const ExpectedToken& expected) {
  if (std::ranges::count(token, '.') != 2)
    return crdt::Error("the provider sent no signed ID token");
  nlohmann::json claims = claims_in(token);
  if (string_at(claims, "sub").empty()) return crdt::Error("the ID token names no user");
  // Google documents its issuer both with and without the scheme.
  const std::string issuer = string_at(claims, "iss");
  if (issuer != expected.issuer &&
      (issuer != "accounts.google.com" || expected.issuer != "https://" + issuer))
    return crdt::Error("the ID token has another issuer");
  const nlohmann::json& audience = child(claims, "aud");
  const bool named =
      string_at(claims, "aud") == expected.client_id || json_lists(audience, expected.client_id);
  const bool shared = audience.size() > 1 || member(claims, "azp") != nullptr;
  if (!named || (shared && string_at(claims, "azp") != expected.client_id)) {
    return crdt::Error("the ID token has another audience");
  }
  if (string_at(claims, "nonce") != expected.nonce)
    return crdt::Error("the ID token has another nonce");
  const nlohmann::json& expires = child(claims, "exp");
  const double now = std::chrono::duration<double>(expected.now.time_since_epoch()).count();
  if (!expires.is_number() || expires.get<double>() + kTokenClockSkewSeconds < now) {
    return crdt::Error("the ID token has expired");
  }
  return claims;
}

}  // namespace slack::sign_on
