// Recognizes patterns that are valid, but were probably written in another syntax.
//
// Each mistake_in function returns the rest of a sentence that begins with the pattern, or "".
#pragma once

#include <string_view>

namespace slack {

// Ends the warning about a value that is not refused.
inline constexpr std::string_view kMayBeMeant = ". It is accepted, because it may be meant";

// For a pattern in which only "*" is special.
[[nodiscard]] std::string_view mistake_in_pattern(std::string_view pattern);
// For a regular expression that searches a text.
[[nodiscard]] std::string_view mistake_in_regex(std::string_view regex);
// For a regular expression that must match a whole value.
[[nodiscard]] std::string_view mistake_in_whole_regex(std::string_view regex);
[[nodiscard]] std::string_view mistake_in_label_name(std::string_view name);

// Whether a condition such as "prod production" was meant as a list. "Disk full" was not.
enum class WordList { kUnlikely, kPossible, kLikely };
[[nodiscard]] WordList word_list_in(std::string_view label, std::string_view pattern);

}  // namespace slack
