// Rotates tokens before they expire, and deletes those that were revoked.
//
// A refresh token works once, so only the installation's owner uses it. A minority side of a
// partition waits until the access token is about to expire.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "slack/runtime/feature/backlog.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"
#include "slack/workspace/feature/token_store.h"

namespace slack::install {

class TokenKeeper final : public work::Worker {
 public:
  explicit TokenKeeper(FeatureContext& context);

  [[nodiscard]] work::Prefixes follows() const override { return {documents::kSlackToken.prefix}; }
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // It scans the store after a restart.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

  [[nodiscard]] Backlog backlog() const;

 private:
  // Returns whether the lane is open. If not, the account waits in it.
  [[nodiscard]] bool enter(const Account& account, std::string_view method);
  void examine(const Account& account);
  void rotate(const Account& account, const OAuthToken& token);
  void rotated(const Account& account, const OAuthToken& old, const ApiOutcome& outcome);

  FeatureContext& context_;
  TokenStore tokens_;
  work::KeyScan scan_{documents::kSlackToken.prefix};
  work::Queue<Account> queue_;
  std::map<Account, work::Attempts> rotations_;  // Those that have started and not yet succeeded.
};

}  // namespace slack::install
