#include "slack/workspace/persona/work/emoji_checker.h"

#include "slack/workspace/persona/input/emoji.h"

namespace slack::persona {

void check_emoji(Workbench& bench, EmojiCatalog& catalog, const PersonaTurn& turn) {
  const Account& account = turn.account;
  const auto& stored = turn.user.emoji_checks;
  // The user's status proves that its emoji exists.
  const std::string in_use = without_skin_tone(turn.user.history.latest().emoji);
  std::map<std::string, EmojiCheck> checks;
  std::vector<std::string> warnings;
  for (const auto& [emoji, pair] : turn.user.pairs) {
    if (!is_custom_emoji(emoji) || without_skin_tone(emoji) == in_use) continue;
    EmojiCheck check = stored.contains(emoji) ? stored.at(emoji) : EmojiCheck{};
    const EmojiVerdict verdict = catalog.check(
        account.installation, emoji, check.missing ? EmojiCatalog::kRecheck : EmojiCatalog::kFresh);
    if (verdict == EmojiVerdict::kExists) continue;
    if (verdict == EmojiVerdict::kUnchecked) check = {check.request};
    if (verdict == EmojiVerdict::kMissing && !check.missing) {
      check = {check.request, true, nearest_emoji(emoji)};
      warnings.push_back(missing_emoji_text(emoji, check.nearest));
    }
    if (check != EmojiCheck{}) checks[emoji] = check;
    if (verdict == EmojiVerdict::kPending) bench.agenda.wake_after(account, work::kPollEvery);
    bench.agenda.wake_after(account, EmojiCatalog::kRecheck);
  }
  if (checks == stored) return;
  if (!bench.store.update(account, [&](User& user) { user.emoji_checks = checks; })) return;
  for (const std::string& warning : warnings)
    bench.context.warn("a pair of " + account.name() + ": " + warning);
}

}  // namespace slack::persona
