// Users' text in a form that is safe to store and to send back to Slack.
//
// *Markup* is Slack's mrkdwn in valid UTF-8, with these restrictions:
//   1. `<...>` is only a user, group or channel mention, or an http, https, mailto or tel link.
//   2. Every other `&`, `<` and `>` is an entity. `<!channel>` becomes the inert word "@channel".
//   3. It has no control characters other than line feeds.
// Formatting characters such as `*` stay as typed. plain_text() in mrkdwn.h makes it readable.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

namespace slack {

// Returns the name of a user, group or channel id without "@" or "#", or "" if it is unknown.
using NameOf = std::function<std::string(std::string_view id)>;

// Converts text that Slack sent. Accepts any bytes. Markup is returned unchanged.
[[nodiscard]] std::string to_markup(std::string_view wire);

// Converts plain text, such as a modal's input. Web addresses become links, and words such as
// "@U012AB3CD" and "#C012AB3CD" become mentions. Mentions and links of `previous` are restored
// where `plain` still has their readable text, or with `name_of`, the text of to_named_text().
[[nodiscard]] std::string markup_from_plain(std::string_view plain, std::string_view previous = {},
                                            const NameOf& name_of = {});

// Counts the characters that users read. A link counts as its label, if it has one.
[[nodiscard]] std::size_t shown_length(std::string_view markup);

// Shortens markup to `shown_max` characters as users read it, and to `chars_max` characters in all,
// ending with an ellipsis. Never splits a link, mention or entity: a link whose target does not fit
// is reduced to its label. REQUIRES both limits to be at least 1.
[[nodiscard]] std::string shorten(std::string_view markup, std::size_t shown_max,
                                  std::size_t chars_max);

// Returns one line of CommonMark (also safe in a table cell) that shows the same text. Links work,
// mentions become names, line breaks become <br>, and no other character acts as Markdown or HTML.
[[nodiscard]] std::string to_markdown(std::string_view markup, const NameOf& name_of);

// Like plain_text(), but mentions become names.
[[nodiscard]] std::string to_named_text(std::string_view markup, const NameOf& name_of);
// The same, without the "@" before a known name.
[[nodiscard]] std::string to_prose(std::string_view markup, const NameOf& name_of);
// Like to_prose(), but it keeps line breaks.
[[nodiscard]] std::string to_prose_lines(std::string_view markup, const NameOf& name_of);
// Also drops the asterisks of bold text. For replies that Slack does not show.
[[nodiscard]] std::string to_plain_reply(std::string_view markup, const NameOf& name_of);
// Like to_named_text(), but it keeps line breaks.
[[nodiscard]] std::string to_named_lines(std::string_view markup, const NameOf& name_of);

}  // namespace slack
