// Renders Slack's mrkdwn as text for a terminal.
//
// <@U1> becomes @name, <#C1|x> becomes #x, <url|label> becomes the label, <!date^...|x> becomes x,
// and :red_circle: becomes a glyph. *bold*, _italic_, ~strike~ and `code` become escape sequences.
// &amp;, &lt; and &gt; are decoded last, so typed text never turns into markup.
#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace node::cli {

struct TextStyle {
  bool colours = false;  // Use escape sequences. Set it only for a terminal.
  std::map<std::string, std::string, std::less<>> names;  // By user id.
};

// Wraps text in an escape sequence such as "1" (bold) or "31" (red), if colours are on.
[[nodiscard]] std::string paint(const TextStyle& style, std::string_view code,
                                std::string_view text);

[[nodiscard]] std::string mrkdwn_to_text(std::string_view mrkdwn, const TextStyle& style);

// Renders a plain_text object, which has only emoji and entities.
[[nodiscard]] std::string plain_to_text(std::string_view plain);

// The emoji that these functions replace: pairs of a name without colons and its glyph.
[[nodiscard]] std::span<const std::pair<std::string_view, std::string_view>> known_emoji();

}  // namespace node::cli
