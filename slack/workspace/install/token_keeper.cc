#include "slack/workspace/install/token_keeper.h"

#include <algorithm>

#include "slack/base/json/json_reader.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/work/backoff.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/install/oauth_access.h"

namespace slack::install {
namespace {

constexpr int kTokensPerSlice = 64;
// Deadlines are recomputed this often, because the estimate of Slack's time can change.
constexpr std::chrono::minutes kRecheckEvery{10};
constexpr std::chrono::seconds kMinorityRecheck{10};
constexpr std::chrono::minutes kRotationBackoffMax{1};

CallTarget refresh_target(const std::string& installation) {
  return {.installation = installation, .method = kOAuthAccess, .bot = false};
}

}  // namespace

TokenKeeper::TokenKeeper(FeatureContext& context)
    : context_(context),
      tokens_(context),
      queue_(context, {.items_per_pass = kTokensPerSlice,
                       .owner_prefix = documents::kSlackToken.prefix,
                       .gate = [&context](const work::Lane& lane) {
                         return lane.method.empty() ? context.now().steady
                                                    : context.slack().next_call_at(
                                                          refresh_target(lane.installation));
                       }}) {}

bool TokenKeeper::changed(const work::Change& change) {
  const auto account = Account::from_key(documents::kSlackToken.prefix, change.key);
  if (!account) return true;
  // The bot's document records an uninstallation, which affects the users' tokens too.
  if (*account == account->bot()) scan_ = work::KeyScan(documents::kSlackToken.prefix);
  queue_.wait_until(*account, context_.now().steady);
  return true;
}

std::optional<crdt::Instant> TokenKeeper::tick() {
  const crdt::Instant now = context_.now().steady;
  for (const std::string& key : scan_.next(context_)) {
    if (const auto account = Account::from_key(documents::kSlackToken.prefix, key))
      queue_.wait_until(*account, now);
  }
  const auto deadline = queue_.run([this](const Account& account) { examine(account); });
  return scan_.done() ? deadline : now + work::kSlicePause;
}

Backlog TokenKeeper::backlog() const {
  Backlog backlog{.waiting = rotations_.size()};
  for (const auto& [account, rotation] : rotations_) {
    if (!rotation.error.empty()) backlog.refused.emplace(account.installation, rotation.error);
  }
  return backlog;
}

bool TokenKeeper::enter(const Account& account, std::string_view method) {
  // Boards depend on the bot's token, so it goes first.
  return queue_.enter(account, {account.installation, method},
                      account == account.bot() ? crdt::Instant::min() : context_.now().steady);
}

void TokenKeeper::examine(const Account& account) {
  const crdt::Instant now = context_.now().steady;
  auto rotation = rotations_.extract(account);
  const auto state = tokens_.read(account);
  if (rotation && rotation.mapped().running) {
    rotations_.insert(std::move(rotation));
  } else if (!state) {
    rotations_[account].error = state.error().message;
    queue_.wait_until(account, now + kRecheckEvery);
  } else if (!state->token) {
    if (state->stored && enter(account, {})) tokens_.erase(account);
  } else if (!state->token->refresh.empty() && context_.settings().oauth()) {
    const OAuthToken& token = *state->token;
    // Two hours before expiry, for Slack's lifetime of twelve.
    const auto wait = token.expires - (token.expires - token.issued) / 6 - context_.slack_time();
    if (wait.count() > 0) {
      return queue_.wait_until(account, std::min(now + wait, now + kRecheckEvery));
    }
    rotations_.insert(std::move(rotation));
    rotate(account, token);
  }
}

void TokenKeeper::rotate(const Account& account, const OAuthToken& token) {
  const crdt::Instant now = context_.now().steady;
  const ClusterView cluster = context_.cluster();
  // Ten minutes before expiry, for Slack's lifetime.
  const bool urgent = context_.slack_time() >= token.expires - (token.expires - token.issued) / 72;
  if (2 * cluster.reachable <= cluster.peers && !urgent) {
    return queue_.wait_until(account, now + kMinorityRecheck);
  }
  if (!enter(account, kOAuthAccess)) return;
  work::Attempts& rotation = rotations_[account];
  if (!queue_.may_try(account, rotation)) return;
  rotation.running = context_.slack().call(
      refresh_target(account.installation),
      access_arguments(context_.settings(),
                       {{"grant_type", "refresh_token"}, {"refresh_token", token.refresh}}),
      [=, this](const ApiOutcome& outcome) { rotated(account, token, outcome); });
}

void TokenKeeper::rotated(const Account& account, const OAuthToken& old,
                          const ApiOutcome& outcome) {
  const crdt::Instant now = context_.now().steady;
  const crdt::WallTime time = outcome.date.value_or(context_.slack_time());
  const nlohmann::json response = outcome.json();
  OAuthToken token = read_token(response, time);
  if (token.access.empty()) token = read_token(child(response, "authed_user"), time);
  token.granted = old.granted;
  queue_.wait_until(account, now);
  work::Attempts& rotation = rotations_[account];
  // Also after a success, so that a wrong clock cannot cause a stream of rotations.
  rotation.fail(now, kRotationBackoffMax);
  if (!token.access.empty() && tokens_.renew(account, token)) {
    rotation.error.clear();
    return context_.count("oauth_refreshes");
  }
  if (outcome.transient()) return;
  if (std::exchange(rotation.error, outcome.error) != outcome.error) {
    context_.warn("cannot rotate the token of " + account.name() + ": " + outcome.error);
  }
  if (tokens_.erase_if_revoked(account, old.access, outcome)) return;
  // Until the token expires, it still works and another peer's rotation may still arrive.
  const bool spent = outcome.error == "invalid_refresh_token" || outcome.error == "invalid_grant";
  if (spent && time >= old.expires && tokens_.access_token(account) == old.access) {
    context_.warn("the token of " + account.name() + " has expired and must be granted again");
    tokens_.erase(account);
  }
}

}  // namespace slack::install
