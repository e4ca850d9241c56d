#include "slack/workspace/persona/work/notifier.h"

#include <algorithm>

#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/outbound/block_kit.h"

namespace slack::persona {
namespace {

// Leaves a third of the budget for chat.postMessage to boards.
constexpr std::chrono::seconds kMessagePause{1};
constexpr std::chrono::seconds kPauseAfterFailure{10};
constexpr std::chrono::minutes kReinstallCheck{10};

bool blocks_all_messages(const ApiOutcome& outcome) {
  return outcome.verdict == ApiVerdict::kNoAccess || outcome.verdict == ApiVerdict::kMissingScope ||
         outcome.error == "messages_tab_disabled" || may_clear(outcome.error);
}

std::string message_arguments(const Account& account, const std::string& text,
                              const std::string& link) {
  nlohmann::json blocks = nlohmann::json::array({kit::section(text)});
  if (!link.empty())
    blocks.push_back(
        kit::actions(nlohmann::json::array({kit::link_button("Connect my profile", link)})));
  return json_text({{"channel", account.user},
                    {"text", escape(link.empty() ? text : text + ' ' + link)},
                    {"blocks", blocks},
                    {"mrkdwn", false},
                    {"unfurl_links", false}});
}

}  // namespace

bool Notifier::advance(const PersonaTurn& turn) {
  if (!bench_.context.settings().oauth()) return true;
  const User& user = turn.user;
  std::vector<Problem> problems = picture_problems(user);
  std::ranges::copy(emoji_problems(user), std::back_inserter(problems));
  std::ranges::copy(profile_problems(user, turn.plan), std::back_inserter(problems));
  const auto crossed = bench_.context.inspect(
      turn.account.key(documents::kPersonas.prefix),
      [&](const crdt::Document& one) { return crossing_problems(user, read_decisions(one)); });
  if (crossed) std::ranges::copy(*crossed, std::back_inserter(problems));
  if (!turn.token && user.mode == Mode::kActive) problems.push_back(missing_consent(user));
  const auto untold = std::ranges::find_if(problems, [&](const Problem& problem) {
    const auto told = user.told.find(problem.topic);
    return told == user.told.end() || told->second != problem.cause;
  });
  if (untold == problems.end()) return true;
  // An uninstallation ends every user's consent, and leaves no bot to tell them.
  if (!turn.token && !user.history.sightings.empty() && uninstalled(turn.account)) {
    bench_.agenda.wake_after(turn.account, kReinstallCheck);
    return true;
  }
  // Invitations come in thousands, so other messages go first.
  if (bench_.agenda.enter(turn.account, kPostMessage,
                          untold->needs_consent ? turn.since : crdt::WallTime{})) {
    send(turn.account, *untold);
  }
  return false;
}

bool Notifier::uninstalled(const Account& account) const {
  const auto bot = bench_.tokens.read(account.bot());
  return bot && !bot->token && bot->revoked != crdt::WallTime{};
}

void Notifier::send(const Account& account, const Problem& problem) {
  bench_.agenda.pause(account, kPostMessage, kMessagePause);
  if (!bench_.store.update(account, [&](User& user) { user.told[problem.topic] = problem.cause; }))
    return;
  const auto sent = [this, account, topic = problem.topic](const ApiOutcome& outcome) {
    const bool no_access = blocks_all_messages(outcome);
    if (no_access) errors_[account.installation] = outcome.error;
    if (outcome.verdict == ApiVerdict::kDone) {
      errors_.erase(account.installation);
    } else if (no_access || (outcome.transient() && outcome.verdict != ApiVerdict::kUnknown)) {
      bench_.agenda.pause(account, kPostMessage, kPauseAfterFailure);
      bench_.store.update(account, [&](User& user) { user.told.erase(topic); });
    } else {
      bench_.context.warn("a direct message to " + account.name() + " failed: " + outcome.error);
    }
  };
  const std::string link =
      problem.needs_consent ? consent_url(bench_.context.settings(), account.installation) : "";
  bench_.context.slack().call({account.installation, kPostMessage},
                              message_arguments(account, problem.text, link), sent);
}

}  // namespace slack::persona
