// The words of a line, for its parsers.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/parse_integer.h"
#include "crdt/base/result.h"
#include "slack/base/text/ascii.h"

namespace node::cli {

using slack::take_word;

// Removes the first word if it is `keyword`, in any case.
inline bool take_keyword(std::string_view& text, std::string_view keyword) {
  std::string_view rest = text;
  if (!slack::equal_ignoring_case(take_word(rest), keyword)) return false;
  text = rest;
  return true;
}

[[nodiscard]] inline std::vector<std::string_view> line_words(std::string_view text) {
  std::vector<std::string_view> words;
  for (text = slack::trim(text); !text.empty();) words.push_back(take_word(text));
  return words;
}

[[nodiscard]] inline std::string in_quotes(std::string_view text) {
  return "\"" + std::string(text) + "\"";
}

[[nodiscard]] inline crdt::Result<int> parse_peer_number(std::string_view text, int peers) {
  const auto peer = crdt::parse_integer<int>(text);
  if (peer && *peer >= 1 && *peer <= peers) return *peer;
  return crdt::Error(in_quotes(text) + " is not a peer; use 1 to " + std::to_string(peers));
}

}  // namespace node::cli
