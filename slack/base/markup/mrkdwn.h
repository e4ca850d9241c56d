// Slack's text format, and the plain text behind it. On the wire, '&', '<' and '>' are entities.
// "<...>" is a mention, a link or a broadcast. unescape(escape(x)) == x.
// See docs.slack.dev/messaging/formatting-message-text.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace slack {

// Starts the target of a user group mention: "<!subteam^S1>".
inline constexpr std::string_view kGroupPrefix = "!subteam^";

// '&', '<' and '>' as entities and nothing else, exactly once.
void append_escaped(std::string& out, std::string_view plain);
[[nodiscard]] std::string escape(std::string_view plain);

// As append_escaped, but adds at most `chars_max` code points, the last one an ellipsis where
// something was left out. Never cuts a code point or an entity. REQUIRES chars_max >= 1.
void append_escaped_cut(std::string& out, std::string_view plain, std::size_t chars_max);

// Whether `text` looks like an id of Slack's, "U012AB3CD": its kind among `kinds`, then eight or
// more capitals and digits, one digit at least.
[[nodiscard]] bool looks_like_id(std::string_view text, std::string_view kinds);

// The inverse of escape; other entities stay as they are.
[[nodiscard]] std::string unescape(std::string_view escaped);

// Returns the readable text of what Slack sent. "<@U1|ann>" is "@ann" and "<!here>" is "@here". A
// link is "label (address)", or only the label if that spells the address. Entities become
// characters, and control characters become spaces.
[[nodiscard]] std::string plain_text(std::string_view wire);

}  // namespace slack
