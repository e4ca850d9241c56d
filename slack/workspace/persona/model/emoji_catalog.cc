#include "slack/workspace/persona/model/emoji_catalog.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/workspace/feature/token_store.h"
#include "slack/workspace/feature/workspaces.h"
#include "slack/workspace/outbound/arguments.h"
#include "slack/workspace/persona/input/emoji.h"

namespace slack::persona {
namespace {

constexpr std::chrono::minutes kEmojiListRetry{1};
constexpr std::chrono::seconds kReviewWaitMax{5};  // The caller's change is already stored.

std::string emoji_list_error(const ApiOutcome& outcome) {
  if (outcome.verdict == ApiVerdict::kMissingScope)
    return "the bot token lacks the scope emoji:read";
  if (outcome.transient()) return "Slack did not answer";
  if (outcome.verdict == ApiVerdict::kDone) return "Slack returned no list";
  return "Slack answered " + outcome.error;
}

// The categories hold Slack's standard emoji, which may be newer than the table.
std::set<std::string> listed_emoji(const nlohmann::json& response) {
  std::set<std::string> emoji;
  const auto add = [&](const std::string& name) {
    if (const auto code = parse_emoji(name)) emoji.insert(without_skin_tone(*code));
  };
  for (const auto& custom : child(response, "emoji").items()) add(custom.key());
  for (const nlohmann::json& category : child(response, "categories")) {
    for (const nlohmann::json& name : child(category, "emoji_names")) {
      if (name.is_string()) add(name.get<std::string>());
    }
  }
  return emoji;
}

}  // namespace

EmojiVerdict EmojiCatalog::check(const std::string& installation, const std::string& key,
                                 std::chrono::seconds age_max) {
  if (!is_custom_emoji(key)) return EmojiVerdict::kExists;
  if (!context_.slack().calls_slack()) return EmojiVerdict::kUnchecked;
  const EmojiList& list = lists_[installation];
  const auto within = [&](std::chrono::seconds age) {
    return list.answered_at >= context_.now().steady - age;
  };
  if (!list.error.empty()) {
    if (within(kEmojiListRetry)) return EmojiVerdict::kUnchecked;
  } else if (list.emoji.contains(without_skin_tone(key))) {
    if (within(kRecheck)) return EmojiVerdict::kExists;
  } else if (within(age_max)) {
    return EmojiVerdict::kMissing;
  }
  if (!list.running) fetch(installation);
  return EmojiVerdict::kPending;
}

void EmojiCatalog::fetch(const std::string& installation) {
  lists_[installation].running = true;
  if (!TokenStore(context_).access_token({installation}).empty()) return fetch_list(installation);
  // The configured bot token may belong to another workspace, which has other emoji.
  context_.slack().call_soon({installation, kTestAuth}, "{}", [=, this](const ApiOutcome& outcome) {
    if (outcome.verdict != ApiVerdict::kDone)
      return record(installation, {}, emoji_list_error(outcome));
    const Tenant tenant = tenant_of_token(outcome.json());
    if (tenant.team == installation || tenant.enterprise == installation)
      return fetch_list(installation);
    record(installation, {}, "the app is not installed in " + installation);
  });
}

void EmojiCatalog::fetch_list(const std::string& installation) {
  const auto listed = [=, this](const ApiOutcome& outcome) {
    const nlohmann::json response = outcome.json();
    if (!child(response, "emoji").is_object())
      return record(installation, {}, emoji_list_error(outcome));
    record(installation, listed_emoji(response), "");
  };
  context_.slack().call_soon({installation, kListEmoji}, kEmojiArguments, listed);
}

void EmojiCatalog::record(const std::string& installation, std::set<std::string> emoji,
                          std::string error) {
  lists_[installation] = {std::move(emoji), std::move(error), context_.now().steady};
  finish_reviews();
}

void EmojiCatalog::review(const std::string& installation, std::set<std::string> keys,
                          OnWarnings done) {
  Review review{installation, std::move(keys), std::move(done),
                context_.now().steady + kReviewWaitMax};
  if (!try_finish(review)) reviews_.push_back(std::move(review));
}

void EmojiCatalog::finish_reviews() {
  std::erase_if(reviews_, [this](const Review& review) { return try_finish(review); });
}

std::optional<crdt::Instant> EmojiCatalog::tick() {
  if (!reviews_.empty() && reviews_.front().until <= context_.now().steady) finish_reviews();
  if (reviews_.empty()) return std::nullopt;
  return reviews_.front().until;
}

bool EmojiCatalog::try_finish(const Review& review) {
  std::vector<std::string> missing;
  std::vector<std::string> unchecked;
  for (const std::string& key : review.keys) {
    const EmojiVerdict verdict = check(review.installation, key, kFresh);
    if (verdict == EmojiVerdict::kPending && context_.now().steady < review.until) return false;
    if (verdict == EmojiVerdict::kExists) continue;
    (verdict == EmojiVerdict::kMissing ? missing : unchecked).push_back(key);
  }
  std::vector<std::string> warnings;
  for (const std::string& key : missing) {
    if (warnings.size() == kWarningsMax) {
      warnings.push_back(std::to_string(missing.size() - kWarningsMax) +
                         " more emoji do not exist; see muster personas list");
      break;
    }
    warnings.push_back(missing_emoji_text(key, nearest_emoji(key)));
  }
  if (!unchecked.empty()) {
    const std::string error = context_.slack().calls_slack() ? lists_[review.installation].error
                                                             : "this peer has no bot token";
    warnings.push_back(
        unchecked_emoji_text(unchecked, error.empty() ? "Slack did not answer" : error));
  }
  review.done(std::move(warnings));
  return true;
}

}  // namespace slack::persona
