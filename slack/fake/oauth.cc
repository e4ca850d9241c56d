#include "slack/fake/oauth.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/hash64.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/fake/core/wire.h"

namespace slack::fake {
namespace {

using nlohmann::json;

// The result refers to `url`.
crdt::Result<Form> authorize_query(std::string_view url, const SlackSetup& setup) {
  auto query = Form::parse(url.substr(url.find('?') + 1));
  if (!query || query->at("client_id") != setup.client_id) return crdt::Error("invalid_client_id");
  if (query->at("redirect_uri").empty()) return crdt::Error("bad_redirect_uri");
  return query;
}

crdt::Result<std::string> callback_url(const Form& query, std::string_view name,
                                       std::string_view value) {
  std::string url(query.at("redirect_uri"));
  url += !url.contains('?') ? '?' : '&';
  url += form_encode(name, value) + '&' + form_encode("state", query.at("state"));
  return url;
}

ScopeSet scope_set(std::string_view list) {
  const std::vector<std::string> scopes = split_list(list, ", ");
  return {scopes.begin(), scopes.end()};
}

}  // namespace

OAuth::OAuth(const SlackSetup& setup, EventQueue& events, const std::string& bot_token)
    : setup_(setup), events_(events) {
  if (bot_token.empty()) return;
  tokens_[bot_token] = {kBotUserId, {"*"}};
  issued_.push_back(bot_token);
}

std::string OAuth::unique(std::string_view prefix) {
  const std::uint64_t number = crdt::mix64(crdt::hash64(setup_.team) + ++serial_);
  return std::string(prefix) + crdt::to_hex(crdt::big_endian(number));
}

crdt::Result<std::string> OAuth::approve(crdt::WallTime now, std::string_view authorize_url,
                                         const std::string& user) {
  const auto query = authorize_query(authorize_url, setup_);
  if (!query) return query.error();
  Code code{user, scope_set(query->at("scope")), scope_set(query->at("user_scope")),
            std::string(query->at("redirect_uri")), now + kCodeLifetime};
  if (code.bot_scopes.empty() && code.user_scopes.empty()) return crdt::Error("no_scopes");
  if (code.bot_scopes.contains("users.profile:write")) return crdt::Error("invalid_scope");
  const std::string text = unique("code.");
  codes_[text] = std::move(code);
  return callback_url(*query, "code", text);
}

std::string OAuth::user_token(const std::string& user, ScopeSet scopes) {
  issued_.push_back(unique("xoxp-"));
  tokens_[issued_.back()] = {user, std::move(scopes)};
  return issued_.back();
}

// Scopes add up over consents. Without rotation, another consent returns the same token.
json OAuth::issue(crdt::WallTime now, const std::string& user, const ScopeSet& scopes) {
  const bool rotates = setup_.token_lifetime.count() > 0;
  std::string& token = current_[user];
  TokenGrant grant{user, scopes};
  if (!token.empty()) grant.scopes.merge(ScopeSet(tokens_[token].scopes));
  if (token.empty() || rotates) {
    token = (rotates ? "xoxe." : "") + unique(grant.is_bot() ? "xoxb-" : "xoxp-");
    issued_.push_back(token);
  }
  std::string list;
  for (const std::string& scope : grant.scopes) list.append(list.empty() ? "" : ",").append(scope);
  json out{
      {"access_token", token}, {"token_type", grant.is_bot() ? "bot" : "user"}, {"scope", list}};
  if (grant.is_bot()) out["bot_user_id"] = user;
  if (rotates) {
    grant.expires = now + setup_.token_lifetime;
    issued_.push_back(unique("xoxe-1-"));
    refresh_tokens_[issued_.back()] = user;
    out["refresh_token"] = issued_.back();
    out["expires_in"] = setup_.token_lifetime.count();
  }
  tokens_[token] = std::move(grant);
  return out;
}

json OAuth::access(crdt::WallTime now, const json& arguments) {
  if (string_at(arguments, "client_id") != setup_.client_id) return refusal("invalid_client_id");
  // The reference does not promise that the secret is checked before the code.
  const std::string code = string_at(arguments, "code");
  if (!code.empty() && !codes_.contains(code)) return refusal("invalid_code");
  if (string_at(arguments, "client_secret") != setup_.client_secret) {
    return refusal("bad_client_secret");
  }
  const std::string type = string_at(arguments, "grant_type");
  json out = refusal("invalid_grant_type");
  if (type == "refresh_token") out = refresh(now, string_at(arguments, "refresh_token"));
  if (type.empty() || type == "authorization_code") out = exchange(now, arguments);
  if (out.contains("error")) return out;
  out["ok"] = true;
  out["app_id"] = kAppId;
  out["is_enterprise_install"] = setup_.organization_install;
  out["team"] = out["enterprise"] = nullptr;
  if (!setup_.organization_install) out["team"] = {{"id", setup_.team}, {"name", "Workspace"}};
  if (!setup_.enterprise.empty()) {
    out["enterprise"] = {{"id", setup_.enterprise}, {"name", "Organization"}};
  }
  return out;
}

json OAuth::exchange(crdt::WallTime now, const json& arguments) {
  const auto entry = codes_.extract(string_at(arguments, "code"));
  if (entry.empty() || now > entry.mapped().expires) return refusal("invalid_code");
  const Code& code = entry.mapped();
  if (string_at(arguments, "redirect_uri") != code.redirect_uri) return refusal("bad_redirect_uri");
  json out = json::object();
  if (!code.bot_scopes.empty()) out = issue(now, kBotUserId, code.bot_scopes);
  if (!code.user_scopes.empty()) out["authed_user"] = issue(now, code.user, code.user_scopes);
  out["authed_user"]["id"] = code.user;
  return out;
}

// The previous access token stays valid until it expires.
json OAuth::refresh(crdt::WallTime now, const std::string& token) {
  const auto entry = refresh_tokens_.extract(token);
  if (entry.empty()) return refusal("invalid_refresh_token");
  ++refreshes_;
  return issue(now, entry.mapped(), {});
}

void OAuth::revoke_all(crdt::WallTime now, const std::set<std::string>& users) {
  for (auto& [token, grant] : tokens_) grant.revoked = grant.revoked || users.contains(grant.user);
  std::erase_if(refresh_tokens_, [&](const auto& entry) { return users.contains(entry.second); });
  json ids = json::object();
  for (const std::string& user : users) {
    current_.erase(user);
    ids[user == kBotUserId ? "bot" : "oauth"].push_back(user);
  }
  events_.push(now, {{"type", "tokens_revoked"}, {"tokens", std::move(ids)}});
}

void OAuth::revoke(crdt::WallTime now, const std::string& user) { revoke_all(now, {user}); }

void OAuth::uninstall(crdt::WallTime now) {
  std::set<std::string> users;
  for (const auto& [token, grant] : tokens_) {
    if (!grant.revoked) users.insert(grant.user);
  }
  codes_.clear();
  revoke_all(now, users);
  events_.push(now, {{"type", "app_uninstalled"}});
}

crdt::Result<TokenGrant> OAuth::authenticate(crdt::WallTime now,
                                             std::string_view authorization) const {
  constexpr std::string_view kScheme = "Bearer ";
  if (authorization.empty()) return crdt::Error("not_authed");
  if (!authorization.starts_with(kScheme)) return crdt::Error("invalid_auth");
  const auto found = tokens_.find(authorization.substr(kScheme.size()));
  if (found == tokens_.end()) return crdt::Error("invalid_auth");
  const TokenGrant& grant = found->second;
  if (grant.revoked) return crdt::Error(grant.is_bot() ? "account_inactive" : "token_revoked");
  if (grant.expires != crdt::WallTime{} && now >= grant.expires) {
    return crdt::Error("token_expired");
  }
  return grant;
}

std::string url_target(std::string_view url) {
  if (url.starts_with('/')) return std::string(url);
  const std::size_t path = url.find('/', url.find("//") + 2);
  return path == std::string_view::npos ? "/" : std::string(url.substr(path));
}

}  // namespace slack::fake
