// Splits markup into tokens. A token has a normalized key for matching, and keeps its place in the
// input, so that descriptions can be cut out as they were typed.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace slack::incident::grammar {

enum class Kind {
  kWord,         // Key: case-folded, without formatting or surrounding punctuation.
  kFlag,         // "--new", "-h" or "—new". Key: the name.
  kUser,         // Key: the user, as command.h defines it.
  kStatus,       // "!red". Key: the word after '!', which may name no status.
  kEmoji,        // Key: the character, or the ":name:".
  kColon,        // No key.
  kDash,         // Dashes only. No key.
  kPunctuation,  // Other punctuation, formatting, arrows or bullets. Key: "+", "?" or empty.
  kText,         // Part of a quotation, a link or a channel mention. No key.
};

struct Token {
  Kind kind = Kind::kWord;
  std::string_view raw;
  std::string key{};
  bool starts_word = true;  // False for the second token of "3!done".
  bool literal = false;     // Inside quotes or a code span.
};

using Tokens = std::span<const Token>;

// The tokens are views into `markup`, in order. Words of invisible characters have no token.
[[nodiscard]] std::vector<Token> tokenize(std::string_view markup);

// The input from the first token to the last, as typed.
[[nodiscard]] std::string_view text_of(Tokens tokens);

}  // namespace slack::incident::grammar
