#include "slack/workspace/feature/token_store.h"

#include <algorithm>

#include "slack/base/ids/slack_id.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/feature/sealed_values.h"

namespace slack {
namespace {

constexpr std::string_view kTokenPath = "token";
constexpr std::string_view kRevokedPath = "revoked";
constexpr std::string_view kUninstalledPath = "uninstalled";  // Only in the bot's document.

crdt::WallTime latest_time_at(const crdt::Document& document, std::string_view path) {
  crdt::WallTime latest{};
  for (const crdt::Leaf& leaf : document.at(path)) {
    latest = std::max(latest, unpack<crdt::WallTime>(leaf.value));
  }
  return latest;
}

}  // namespace

crdt::Result<TokenState> TokenStore::read(const Account& account) const {
  TokenState state;
  if (!is_slack_id(account.installation) || !is_slack_id(account.user)) return state;
  const std::string key = account.key(documents::kSlackToken.prefix);
  const auto own = context_.copy_of(key);
  if (!own) return own.error();
  const auto bot = account == account.bot()
                       ? own
                       : context_.copy_of(account.bot().key(documents::kSlackToken.prefix));
  if (!bot) return bot.error();
  state.revoked =
      std::max(latest_time_at(*own, kRevokedPath), latest_time_at(*bot, kUninstalledPath));
  const auto age = [](const OAuthToken& token) { return std::tie(token.granted, token.issued); };
  for (const crdt::Leaf* leaf : sealed_values(*own, kTokenPath)) {
    if (leaf->value.empty()) continue;
    const auto plain = context_.slack().vault().decrypt(key, leaf->value);
    if (!plain) return crdt::Error("the token was encrypted under another cluster secret");
    state.stored = true;
    const auto token = unpack<OAuthToken>(*plain);
    if (token.granted <= state.revoked) continue;
    if (!state.token || age(token) > age(*state.token)) state.token = token;
  }
  return state;
}

std::string TokenStore::access_token(const Account& account) const {
  const auto state = read(account);
  return state && state->token ? state->token->access : std::string();
}

bool TokenStore::grant(const Account& account, OAuthToken token) {
  token.granted = token.issued;
  if (const auto state = read(account)) {
    const crdt::WallTime previous = state->token ? state->token->granted : state->revoked;
    token.granted = std::max(token.granted, previous + std::chrono::microseconds(1));
  }
  return write(account, token);
}

bool TokenStore::renew(const Account& account, const OAuthToken& token) {
  const auto state = read(account);
  const bool superseded = state && (token.granted <= state->revoked ||
                                    (state->token && token.granted < state->token->granted));
  return superseded || write(account, token);
}

bool TokenStore::revoke(const Account& account, crdt::WallTime time) {
  return raise(account, kRevokedPath, time);
}

bool TokenStore::uninstall(const std::string& installation, crdt::WallTime time) {
  return raise({installation}, kUninstalledPath, time);
}

bool TokenStore::erase(const Account& account) {
  // A removal must leave an empty value. See sealed_values.h.
  const auto remove = [](crdt::Edit& edit) {
    if (!edit.document().at(kTokenPath).empty()) edit.write(kTokenPath, {});
  };
  return context_.update(account.key(documents::kSlackToken.prefix), context_.slack_time(), remove);
}

// invalid_auth does not count: Slack also returns it for a call from a disallowed IP address.
bool TokenStore::erase_if_revoked(const Account& account, const std::string& access,
                                  const ApiOutcome& outcome) {
  if (outcome.error != "token_revoked" && outcome.error != "account_inactive") return false;
  if (!access.empty() && access_token(account) == access) erase(account);
  return true;
}

bool TokenStore::write(const Account& account, const OAuthToken& token) {
  const std::string key = account.key(documents::kSlackToken.prefix);
  const crdt::Bytes cipher = context_.slack().vault().encrypt(key, pack(token));
  if (cipher.size() > crdt::kValueBytesMax) return false;
  return context_.update(key, token.issued,
                         [&](crdt::Edit& edit) { edit.write(kTokenPath, cipher); });
}

bool TokenStore::raise(const Account& account, std::string_view path, crdt::WallTime time) {
  return context_.update(account.key(documents::kSlackToken.prefix), time, [&](crdt::Edit& edit) {
    if (time > latest_time_at(edit.document(), path)) edit.write(path, pack(time));
  });
}

}  // namespace slack
