// OAuth v2 in the fake Slack: consent, codes, scopes, token rotation and revocation.
// Follows docs.slack.dev/authentication.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "slack/fake/core/events.h"

namespace slack::fake {

using ScopeSet = std::set<std::string, std::less<>>;

// What an access token allows.
struct TokenGrant {
  std::string user;          // kBotUserId for a bot token.
  ScopeSet scopes;           // "*" stands for all scopes.
  crdt::WallTime expires{};  // The epoch means never.
  bool revoked = false;

  [[nodiscard]] bool is_bot() const { return user == kBotUserId; }
  [[nodiscard]] bool allows(std::string_view scope) const {
    return scopes.contains("*") || scopes.contains(scope);
  }
};

class OAuth {
 public:
  static constexpr std::chrono::minutes kCodeLifetime{10};

  // `bot_token`, unless it is empty, has all scopes and does not expire.
  OAuth(const SlackSetup& setup, EventQueue& events, const std::string& bot_token);

  // The user presses Allow. Only the query of `authorize_url` is read. Returns the URL to
  // which Slack redirects the browser, or Slack's error code.
  [[nodiscard]] crdt::Result<std::string> approve(crdt::WallTime now,
                                                  std::string_view authorize_url,
                                                  const std::string& user);

  // Returns a user token without the browser flow. It does not expire.
  [[nodiscard]] std::string user_token(const std::string& user, ScopeSet scopes = {"*"});

  // REQUIRES a valid token.
  void set_scopes(const std::string& token, ScopeSet scopes) {
    tokens_.at(token).scopes = std::move(scopes);
  }

  // Revokes all tokens of a user, or of kBotUserId, and queues tokens_revoked.
  void revoke(crdt::WallTime now, const std::string& user);
  // Revokes all tokens and queues tokens_revoked and app_uninstalled.
  void uninstall(crdt::WallTime now);

  // Every access token and refresh token that was ever valid, for searches for leaks.
  [[nodiscard]] const std::vector<std::string>& issued() const { return issued_; }
  [[nodiscard]] std::uint64_t refreshes() const { return refreshes_; }

  // Checks an Authorization header. The error is Slack's error code.
  [[nodiscard]] crdt::Result<TokenGrant> authenticate(crdt::WallTime now,
                                                      std::string_view authorization) const;
  // Answers oauth.v2.access. The client's credentials must be among the arguments.
  [[nodiscard]] nlohmann::json access(crdt::WallTime now, const nlohmann::json& arguments);

 private:
  struct Code {
    std::string user;
    ScopeSet bot_scopes;
    ScopeSet user_scopes;
    std::string redirect_uri;
    crdt::WallTime expires;
  };

  [[nodiscard]] std::string unique(std::string_view prefix);
  [[nodiscard]] nlohmann::json issue(crdt::WallTime now, const std::string& user,
                                     const ScopeSet& scopes);
  [[nodiscard]] nlohmann::json exchange(crdt::WallTime now, const nlohmann::json& arguments);
  [[nodiscard]] nlohmann::json refresh(crdt::WallTime now, const std::string& token);
  void revoke_all(crdt::WallTime now, const std::set<std::string>& users);

  const SlackSetup& setup_;
  EventQueue& events_;
  std::map<std::string, Code> codes_;
  std::map<std::string, TokenGrant, std::less<>> tokens_;
  std::map<std::string, std::string> refresh_tokens_;  // The unused ones, with their user.
  std::map<std::string, std::string> current_;         // By user: the last token from OAuth.
  std::vector<std::string> issued_;
  std::uint64_t serial_ = 0;
  std::uint64_t refreshes_ = 0;
};

// Returns the path and query of a URL, such as "/slack/oauth/callback?code=1".
[[nodiscard]] std::string url_target(std::string_view url);

}  // namespace slack::fake
