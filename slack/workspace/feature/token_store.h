// The OAuth tokens of all installations, replicated in encrypted form.
//
// A token is valid if it was granted after the last revocation of its account and the last
// uninstallation of the app. The result does not depend on the order in which these arrive.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "slack/workspace/feature/account.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack {

struct OAuthToken {
  std::string access;
  std::string refresh{};     // Empty unless the app rotates tokens.
  crdt::WallTime granted{};  // When the user consented. Rotation does not change it.
  crdt::WallTime issued{};
  crdt::WallTime expires{};  // The epoch if it never does.

  static auto fields(auto& self) {
    return std::tie(self.access, self.refresh, self.granted, self.issued, self.expires);
  }
};

struct TokenState {
  std::optional<OAuthToken> token;  // Present if it is valid.
  bool stored = false;              // A token is stored, possibly an invalid one.
  crdt::WallTime revoked{};         // The later of revocation and uninstallation.
};

// Methods that write return false if the change could not be stored.
class TokenStore {
 public:
  explicit TokenStore(FeatureContext& context) : context_(context) {}

  // Fails while a document is corrupt, or if the token was encrypted under another cluster secret.
  [[nodiscard]] crdt::Result<TokenState> read(const Account& account) const;
  // Returns the valid access token, or an empty string.
  [[nodiscard]] std::string access_token(const Account& account) const;

  // Stores the result of a new consent, which supersedes everything this peer knows.
  bool grant(const Account& account, OAuthToken token);
  // Stores a rotated token, unless the consent has ended or been replaced in the meantime.
  bool renew(const Account& account, const OAuthToken& token);
  // Invalidates the tokens granted up to `time`: one account's, or all of an installation.
  bool revoke(const Account& account, crdt::WallTime time);
  bool uninstall(const std::string& installation, crdt::WallTime time);
  // Deletes the stored token. A token that another peer stores concurrently survives.
  bool erase(const Account& account);
  // Erases the token if it is still `access` and Slack's answer shows that it was revoked. Slack
  // does not always send an event for that. Returns whether the answer shows it.
  bool erase_if_revoked(const Account& account, const std::string& access,
                        const ApiOutcome& outcome);

 private:
  bool write(const Account& account, const OAuthToken& token);
  bool raise(const Account& account, std::string_view path, crdt::WallTime time);

  FeatureContext& context_;
};

}  // namespace slack
