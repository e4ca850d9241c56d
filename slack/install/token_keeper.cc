#include "slack/install/token_keeper.h"

#include <algorithm>

#include "slack/install/oauth_access.h"
#include "slack/json/json_reader.h"
#include "slack/work/backoff.h"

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

void TokenKeeper::changed(std::string_view key) {
  const auto account = Account::from_key(kTokenKeyPrefix, key);
  if (!account) return;
  // The bot's document records an uninstallation, which affects the users' tokens too.
  if (*account == account->bot()) scan_ = work::KeyScan(kTokenKeyPrefix);
  schedule_.wait_until(*account, context_.now().steady);
}

std::optional<crdt::Instant> TokenKeeper::tick() {
  const crdt::Instant now = context_.now().steady;
  for (const std::string& key : scan_.next(context_)) {
    if (const auto account = Account::from_key(kTokenKeyPrefix, key)) examine(*account);
  }
  const work::LaneGate gate = [this](const work::Lane& lane) { return opens_at(lane); };
  for (int i = 0; i < kTokensPerSlice; ++i) {
    const auto account = schedule_.next(now, gate);
    if (!account) break;
    examine(*account);
  }
  const auto deadline = scan_.done() ? schedule_.deadline(gate) : now;
  return deadline ? std::max(*deadline, now + work::kSlicePause) : deadline;
}

Backlog TokenKeeper::backlog() const {
  Backlog backlog{.waiting = rotations_.size()};
  for (const auto& [account, rotation] : rotations_) {
    if (!rotation.error.empty()) backlog.refused.emplace(account.installation, rotation.error);
  }
  return backlog;
}

crdt::Instant TokenKeeper::opens_at(const work::Lane& lane) const {
  const crdt::Instant now = context_.now().steady;
  if (!context_.owns(std::string(kTokenKeyPrefix) + lane.installation))
    return now + work::kPollEvery;
  return lane.method.empty() ? now : context_.next_call_at(refresh_target(lane.installation));
}

bool TokenKeeper::enter(const Account& account, std::string_view method) {
  const crdt::Instant now = context_.now().steady;
  const work::Lane lane{account.installation, method};
  if (opens_at(lane) <= now) return true;
  // Boards depend on the bot's token, so it goes first.
  schedule_.wait_in(account, lane, account == account.bot() ? crdt::Instant::min() : now);
  return false;
}

void TokenKeeper::examine(const Account& account) {
  const crdt::Instant now = context_.now().steady;
  schedule_.cancel(account);
  auto rotation = rotations_.extract(account);
  const auto state = tokens_.read(account);
  if (rotation && rotation.mapped().calling) {
    rotations_.insert(std::move(rotation));
  } else if (!state) {
    rotations_[account].error = state.error().message;
    schedule_.wait_until(account, now + kRecheckEvery);
  } else if (!state->token) {
    if (state->stored && enter(account, {})) tokens_.erase(account);
  } else if (!state->token->refresh.empty() && context_.settings().oauth()) {
    const OAuthToken& token = *state->token;
    // Two hours before expiry, for Slack's lifetime of twelve.
    const auto wait = token.expires - (token.expires - token.issued) / 6 - context_.slack_time();
    if (wait.count() > 0) {
      return schedule_.wait_until(account, std::min(now + wait, now + kRecheckEvery));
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
    return schedule_.wait_until(account, now + kMinorityRecheck);
  }
  if (!enter(account, kOAuthAccess)) return;
  Rotation& rotation = rotations_[account];
  if (rotation.retry_at > now) return schedule_.wait_until(account, rotation.retry_at);
  rotation.calling = context_.call(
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
  schedule_.wait_until(account, now);
  Rotation& rotation = rotations_[account];
  rotation.calling = false;
  // Also after a success, so that a wrong clock cannot cause a stream of rotations.
  rotation.retry_at = now + work::backoff(++rotation.failures, kRotationBackoffMax);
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
