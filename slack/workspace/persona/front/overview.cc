#include "slack/workspace/persona/front/overview.h"

#include "slack/workspace/feature/token_store.h"

namespace slack::persona {

Overview::Overview(FeatureContext& context, const Account& account, const User& shown)
    : user(shown),
      now(context.slack_time()),
      consent_link(consent_url(context.settings(), account.installation)) {
  const auto tokens = TokenStore(context).read(account);
  if (!tokens)
    problems.push_back({.text = "Muster cannot use your token: " + tokens.error().message + '.'});
  connected = tokens && tokens->token;
  if (!connected) return;
  now = std::max(now, tokens->token->granted);
  problems = profile_problems(user, plan_profile(user, tokens->token->granted, now));
}

std::string_view Overview::state() const {
  if (user.mode == Mode::kDisconnecting) return "disconnecting";
  if (!connected) return "pending";
  return user.mode == Mode::kPaused ? "paused" : "active";
}

}  // namespace slack::persona
