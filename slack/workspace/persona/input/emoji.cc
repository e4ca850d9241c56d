#include "slack/workspace/persona/input/emoji.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>

#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"

namespace slack::persona {
namespace {

struct EmojiSpelling {
  // An alias, or code points without skin tones and variation selectors: "U+0023-20E3".
  std::string_view spelling;
  std::string_view name;
};

// Sorted by spelling.
constexpr EmojiSpelling kEmojiSpellings[] = {
#include "slack/workspace/persona/input/emoji_table.inc"
};

constexpr std::string_view kTonePrefix = "skin-tone-";
constexpr char32_t kLightestTone = 0x1F3FB;  // Slack's tone 2.
constexpr char32_t kDarkestTone = 0x1F3FF;   // Slack's tone 6.

struct EmojiParts {
  std::string name;
  std::string tones;  // One digit per person.
};

std::optional<std::string_view> standard_emoji_name(std::string_view spelling) {
  const auto* found = std::lower_bound(
      std::begin(kEmojiSpellings), std::end(kEmojiSpellings), spelling,
      [](const EmojiSpelling& row, std::string_view wanted) { return row.spelling < wanted; });
  if (found == std::end(kEmojiSpellings) || found->spelling != spelling) return std::nullopt;
  return found->name;
}

std::optional<EmojiParts> emoji_from_characters(std::u32string_view points) {
  std::string spelling;
  std::string tones;
  for (const char32_t point : points) {
    if (point == 0xFE0E || point == 0xFE0F) continue;  // Variation selectors.
    if (!spelling.empty() && point >= kLightestTone && point <= kDarkestTone) {
      tones += static_cast<char>('2' + (point - kLightestTone));
    } else {
      spelling.append(spelling.empty() ? "U+" : "-").append(code_point_digits(point));
    }
  }
  const auto name = standard_emoji_name(spelling);
  if (!name) return std::nullopt;
  return EmojiParts{std::string(*name), tones};
}

// Symbols are excluded so that two emoji, or one newer than the table, are not taken for a name.
bool fits_emoji_name(char32_t point) {
  if (point < 0x80) {
    const char c = static_cast<char>(point);
    return is_letter(c) || is_digit(c) || std::string_view("_-+'.").contains(c);
  }
  const auto in = [point](char32_t first, char32_t last) {
    return point >= first && point <= last;
  };
  return !(in(0x80, 0xBF) || in(0x2000, 0x2BFF) || in(0xFE00, 0xFE0F) || in(0xFFF0, 0xFFFF) ||
           in(0x1F000, 0x1FFFF) || point >= 0xE0000 || is_unicode_space(point));
}

// Covers Latin-1 and the basic Greek and Cyrillic alphabets.
char32_t lower_case_point(char32_t point) {
  if (point >= 0x400 && point <= 0x40F) return point + 0x50;
  const bool upper = (point >= 'A' && point <= 'Z') ||
                     (point >= 0xC0 && point <= 0xDE && point != 0xD7) ||
                     (point >= 0x391 && point <= 0x3AB) || (point >= 0x410 && point <= 0x42F);
  return upper ? point + 0x20 : point;
}

std::optional<EmojiParts> emoji_from_name(std::u32string_view points) {
  if (points.empty()) return std::nullopt;
  std::string name;
  for (const char32_t point : points) {
    if (!fits_emoji_name(point)) return std::nullopt;
    append_code_point(name, lower_case_point(point));
  }
  return EmojiParts{std::string(standard_emoji_name(name).value_or(name)), ""};
}

// Returns "2" for "2" and "25" for "2-5".
std::optional<std::string> skin_tones_in(std::string_view text) {
  const auto is_tone = [](char c) { return c >= '2' && c <= '6'; };
  if (text.size() == 1 && is_tone(text[0])) return std::string(text);
  if (text.size() == 3 && is_tone(text[0]) && text[1] == '-' && is_tone(text[2])) {
    return std::string{text[0], text[2]};
  }
  return std::nullopt;
}

std::string_view without_colons(std::string_view text) {
  while (text.starts_with(':')) text.remove_prefix(1);
  while (text.ends_with(':')) text.remove_suffix(1);
  return trim_typed(text);
}

std::string to_colon_code(const EmojiParts& parts) {
  std::string code = ":";
  code.append(parts.name).append(":");
  if (parts.tones.empty()) return code;
  code.append(":").append(kTonePrefix).append(1, parts.tones.front());
  if (parts.tones.back() != parts.tones.front()) code.append("-").append(1, parts.tones.back());
  return code + ":";
}

crdt::Error emoji_too_long() {
  return crdt::Error("the emoji is longer than " + std::to_string(kEmojiBytesMax) + " bytes");
}

// Sorted.
const std::vector<std::string>& standard_emoji_names() {
  static const std::vector<std::string> kNames = [] {
    std::set<std::string_view> names;
    for (const EmojiSpelling& row : kEmojiSpellings) names.insert(row.name);
    return std::vector<std::string>(names.begin(), names.end());
  }();
  return kNames;
}

std::string bare_emoji_name(std::string_view key) {
  return std::string(without_colons(without_skin_tone(key)));
}

}  // namespace

crdt::Result<std::string> parse_emoji(std::string_view text) {
  const std::string_view inner = without_colons(trim_typed(text));
  if (inner.empty()) return crdt::Error("the emoji is empty");
  if (inner.size() > kEmojiBytesMax) return emoji_too_long();
  const std::string_view base = inner.substr(0, inner.find(':'));
  const std::string suffix = to_lower(without_colons(inner.substr(base.size())));
  const std::u32string points = to_code_points(base);
  auto parts = emoji_from_characters(points);
  if (!parts) parts = emoji_from_name(points);
  if (!parts || (!suffix.empty() && !suffix.starts_with(kTonePrefix))) {
    return crdt::Error(quote_typed(text) +
                       " is not a single emoji; use its Slack name, such as :palm_tree:");
  }
  if (!suffix.empty()) {
    const auto tones = skin_tones_in(std::string_view(suffix).substr(kTonePrefix.size()));
    if (!tones) return crdt::Error(quote_typed(text) + " has an invalid skin tone; use 2 to 6");
    parts->tones += *tones;
  }
  if (parts->tones.size() > 2) return crdt::Error(quote_typed(text) + " has too many skin tones");
  std::string code = to_colon_code(*parts);
  if (code.size() > kEmojiBytesMax) return emoji_too_long();
  return code;
}

crdt::Result<std::string> parse_pair_key(std::string_view text) {
  if (to_lower(trim_typed(text)) != kDefaultPair) return parse_emoji(text);
  return std::string(kDefaultPair);
}

std::string without_skin_tone(std::string_view emoji) {
  const std::size_t joint = emoji.find("::");
  return std::string(joint == std::string_view::npos ? emoji : emoji.substr(0, joint + 1));
}

bool is_custom_emoji(std::string_view key) {
  return key != kDefaultPair &&
         !std::ranges::binary_search(standard_emoji_names(), bare_emoji_name(key));
}

std::string nearest_emoji(std::string_view key) {
  constexpr std::size_t kComparedBytesMax = 40;  // Bounds the work. Few names are longer.
  const std::string name = bare_emoji_name(key);
  if (name.size() > kComparedBytesMax) return {};
  const std::string nearest = nearest_of(name, standard_emoji_names());
  return nearest.empty() ? nearest : ':' + nearest + ':';
}

std::string missing_emoji_text(const std::string& key, const std::string& nearest) {
  return key + " is not an emoji in this workspace, so no status can have it" +
         (nearest.empty() ? "" : "; the nearest standard one is " + nearest);
}

std::string unchecked_emoji_text(const std::vector<std::string>& keys, const std::string& reason) {
  constexpr std::size_t kNamedMax = 10;
  std::string text = "cannot check whether the workspace has the custom emoji";
  for (std::size_t i = 0; i < std::min(keys.size(), kNamedMax); ++i)
    text.append(i == 0 ? " " : ", ").append(keys[i]);
  if (keys.size() > kNamedMax) text += " and " + std::to_string(keys.size() - kNamedMax) + " more";
  return text + " because " + reason;
}

}  // namespace slack::persona
