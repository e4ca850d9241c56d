#include "slack/features/paging/notices/digests.h"

#include <algorithm>
#include <functional>
#include <set>

#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/incident/render/phrases.h"

namespace slack::paging {
namespace {

constexpr std::size_t kDigestLinesMax = 10;
constexpr std::size_t kRenewedPagesMax = 20;  // Their token must fit into a Slack button.
constexpr const char* kAlertsInConsole = "/alerts";

// The alerts of one message.
struct DigestChoice {
  std::vector<const DigestEntry*> entries;
  std::size_t count = 0;  // Includes those that the digest omits.

  DigestChoice(const Digest& digest, const std::function<bool(const DigestEntry&)>& takes) {
    for (const auto& [home, part] : digest) {
      for (const DigestEntry& entry : part.entries) {
        if (takes(entry)) entries.push_back(&entry);
      }
      // Those that are omitted are news only if the oldest entry is.
      if (!entries.empty() && entries.back() == &part.entries.back()) count += part.omitted;
    }
    count += entries.size();
  }

  [[nodiscard]] std::string subject() const {
    return count == 1 ? entries.front()->name : count_of(count, "alert");
  }

  // The list comes last in a message, because a provider may cut the text.
  void list_in(NoticeContent& content,
               const std::function<std::string(const DigestEntry&)>& line_of) const {
    const std::size_t shown = std::min(entries.size(), kDigestLinesMax);
    for (std::size_t i = 0; i < shown; ++i) content.markup.push_back("• " + line_of(*entries[i]));
    if (count > shown) content.markup.push_back("and " + std::to_string(count - shown) + " more");
  }

  [[nodiscard]] NoticeContent bundle(const std::string& title, const std::string& text) const {
    NoticeContent content{{title, text}, kAlertsInConsole};
    if (count > 1) list_in(content, &DigestEntry::name);
    for (const DigestEntry* entry : entries) content.covers.push_back(entry->occasion);
    return content;
  }
};

}  // namespace

std::optional<NoticeContent> compose_reminder(const Digest& digest, const WasTold& was_told,
                                              crdt::WallTime now) {
  std::set<PageRef> pages;
  crdt::WallTime first_end = crdt::WallTime::max();
  bool has_all_pages = true;
  bool needs_report = false;
  std::set<std::string> absent;
  const DigestChoice choice(digest, [&](const DigestEntry& entry) {
    const bool fits = pages.size() < kRenewedPagesMax || pages.contains(entry.page);
    if (!fits || entry.time <= now || was_told(entry.occasion)) return false;
    has_all_pages &= !entry.page.page.empty();
    if (!entry.page.page.empty()) pages.insert(entry.page);
    needs_report |= entry.source != alerts::SourceKind::kOnce;
    if (!entry.absent_holder.empty()) absent.insert(mention(entry.absent_holder));
    first_end = std::min(first_end, entry.time);
    return true;
  });
  if (choice.count == 0) return std::nullopt;
  const std::string end = "acknowledgement ends in " + duration_text(first_end - now) +
                          (needs_report ? ". After that, the next report pages again."
                                        : ". After that, it pages again.");
  const std::string where = has_all_pages ? "." : " on the console's Alerts page.";
  NoticeContent content =
      absent.empty()
          ? choice.bundle("Reminder: you acknowledged " + choice.subject(),
                          "Your " + end + " If you are still working on this, renew it" + where)
          : choice.bundle("Reminder: the holder of " + choice.subject() + " is away",
                          comma_list(absent) + " acknowledged this, and is now away. The " + end +
                              " To take it over, acknowledge it" + where);
  if (has_all_pages) content.renews.assign(pages.begin(), pages.end());
  return content;
}

std::optional<NoticeContent> compose_unattended(const Digest& digest, const WasTold& was_told) {
  const DigestChoice choice(digest,
                            [&](const DigestEntry& entry) { return !was_told(entry.occasion); });
  if (choice.count == 0) return std::nullopt;
  return choice.bundle(choice.subject() + (choice.count == 1 ? " is" : " are") + " unattended",
                       "Nobody has answered, or nobody could be paged. To take an alert, "
                       "acknowledge it on the console's Alerts page.");
}

NoticeContent compose_stale_list(const Digest& digest, crdt::WallTime now) {
  const DigestChoice choice(digest, [](const DigestEntry&) { return true; });
  NoticeContent content{
      {count_of(choice.count, "stale alert") + " to review",
       "A stale alert was never resolved, but pages nobody until it is reported again. If the "
       "problem is over, close the alert on the console's Alerts page, or resolve its incident."},
      kAlertsInConsole};
  choice.list_in(content, [&](const DigestEntry& entry) {
    return entry.name + ", last reported " + duration_text(now - std::min(now, entry.time)) +
           " ago";
  });
  return content;
}

}  // namespace slack::paging
