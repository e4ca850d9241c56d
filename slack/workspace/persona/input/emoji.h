// Emoji names: one canonical form for aliases, Unicode characters and skin tones.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"

namespace slack::persona {

inline constexpr std::size_t kEmojiBytesMax = 120;  // Slack's names end at 100, plus a skin tone.
// Takes the place of an emoji for the pair that applies when no other does.
inline constexpr std::string_view kDefaultPair = "default";

// Returns the canonical colon code, such as ":+1::skin-tone-2:". Colons are optional; case and
// surrounding space are ignored. Unknown names are accepted as custom emoji. The result is valid
// UTF-8 without spaces, control characters or any of / % < > & `.
[[nodiscard]] crdt::Result<std::string> parse_emoji(std::string_view text);

// Like parse_emoji(), but returns kDefaultPair for the word "default" without colons.
[[nodiscard]] crdt::Result<std::string> parse_pair_key(std::string_view text);

// REQUIRES a result of parse_emoji(), or an empty string.
[[nodiscard]] std::string without_skin_tone(std::string_view emoji);

// These take a result of parse_pair_key().

// Whether the key names an emoji that is not in the standard table.
[[nodiscard]] bool is_custom_emoji(std::string_view key);
// Returns the standard emoji that `key` may be a misspelling of, or an empty string.
[[nodiscard]] std::string nearest_emoji(std::string_view key);
[[nodiscard]] std::string missing_emoji_text(const std::string& key, const std::string& nearest);
[[nodiscard]] std::string unchecked_emoji_text(const std::vector<std::string>& keys,
                                               const std::string& reason);

}  // namespace slack::persona
