#include "slack/domain/incident/change/channel_request.h"

#include <algorithm>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/unicode.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

std::vector<std::string> telling_words_of(std::string_view title) {
  std::vector<std::string> words(1);
  const std::string folded = casefold(plain_text(title));
  for (std::string_view rest = folded; !rest.empty();) {
    const CodePoint point = first_code_point(rest);
    if (is_word_char(point.value)) words.back() += rest.substr(0, point.bytes);
    if (!is_word_char(point.value)) words.emplace_back();
    rest.remove_prefix(point.bytes);
  }
  std::erase_if(words, [](const std::string& word) {
    return word.empty() || grammar::has_word("a an the is are was were of on in at to for", word);
  });
  return words;
}

}  // namespace

void request_channel(Draft& draft, bool is_private, const Tenant& tenant) {
  const ChannelRequest request{
      new_channel_name(draft.settings(), draft.situation().id, draft.value({FieldKind::kTitle}),
                       draft.activity().time),
      is_private, PersonId(draft.actor()).is_slack_user() ? draft.actor() : "", tenant.team,
      tenant.enterprise};
  draft.edit().write(kWantedPath, pack(request));
}

std::string new_channel_name(const Settings& settings, const ChannelId& id, std::string_view title,
                             crdt::WallTime time) {
  // With the default prefix, the name has at most 30 characters, which a phone shows in full.
  constexpr std::size_t kSlugCharsMax = 16;
  std::string slug;
  for (const std::string& word : telling_words_of(title)) {
    const std::string longer = slug.empty() ? word : crdt::concat(slug, "-", word);
    if (!slug.empty() && utf8_length(longer) > kSlugCharsMax) break;
    slug = longer;
  }
  while (utf8_length(slug) > kSlugCharsMax || to_valid_utf8(slug) != slug) slug.pop_back();
  // Muster takes a channel that already has the name for its own, so the name must not recur.
  const std::string date = timestamp_text(time);
  return crdt::concat(settings.channel_prefix, slug, slug.empty() ? "" : "-", date.substr(5, 2),
                      date.substr(8, 2), "-", id.channel.substr(std::string_view("new").size(), 4));
}

bool is_new_channel_name(const Settings& settings, std::string_view name) {
  constexpr std::size_t kEndingSize = std::string_view("0301-3f2a").size();
  if (!name.starts_with(settings.channel_prefix) || name.size() < kEndingSize) return false;
  const std::string_view ending = name.substr(name.size() - kEndingSize);
  const std::string_view last = ending.substr(5);
  const bool is_time_of_day = std::ranges::all_of(last, is_digit) && last < "24" && last[2] < '6';
  if (is_time_of_day) return false;  // People name channels so.
  // A year, as in "inc-2027-0042", is no month and day.
  return std::ranges::all_of(ending.substr(0, 4), is_digit) && ending.substr(0, 4) <= "1231" &&
         ending[4] == '-' && ending.find_first_not_of("0123456789abcdef", 5) == ending.npos;
}

}  // namespace slack::incident
