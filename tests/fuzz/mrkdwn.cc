// Slack's text format, the markup that is stored, the Markdown of postmortems, and times.
#include "slack/base/markup/mrkdwn.h"

#include "slack/base/markup/markup.h"
#include "slack/base/text/shown_time.h"
#include "slack/base/text/utf8.h"
#include "tests/slack/base/text/markdown_laws.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(mrkdwn) {
  const std::size_t room = 1 + fuzz::take_byte(bytes);
  CHECK(slack::unescape(slack::escape(bytes)) == bytes);
  const std::string plain = slack::plain_text(bytes);
  CHECK(slack::escape(plain).find_first_of("<>") == std::string::npos);
  std::string cut;
  slack::append_escaped_cut(cut, bytes, room);
  CHECK(cut.find_first_of("<>") == std::string::npos);

  const std::string markup = slack::to_markup(bytes);
  CHECK(slack::to_markup(markup) == markup);
  const std::string shorter = slack::shorten(markup, room, 2 * room);
  CHECK(slack::to_markup(shorter) == shorter);
  CHECK(slack::shown_length(shorter) <= room && slack::utf8_length(shorter) <= 2 * room);
  const std::string edited = slack::markup_from_plain(plain, markup);
  CHECK(slack::to_markup(edited) == edited);
  CHECK(!slack::to_markdown(markup, {}).contains('\n'));
  CHECK(tests::broken_markdown_law(bytes).empty());

  CHECK(slack::with_reader_times(bytes, {}) == bytes);
  if (const auto typed = slack::parse_shown_time(bytes)) {
    const auto time = slack::instant_of(*typed, {crdt::WallTime()}, {}, slack::Tense::kPast);
    CHECK(time || typed->weekday || !typed->year || !typed->zone.empty());
  }
}
