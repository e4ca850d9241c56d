// What replicas, clusters and holders of tokens may be called.
#pragma once

#include <algorithm>
#include <string_view>

#include "slack/text/ascii.h"

namespace node {

// Letters, digits, dots, dashes and underscores, 64 at most: that fits a table's column.
[[nodiscard]] constexpr bool is_name(std::string_view text) {
  constexpr std::size_t kNameBytesMax = 64;
  return !text.empty() && text.size() <= kNameBytesMax && std::ranges::all_of(text, [](char c) {
    return slack::is_letter(c) || slack::is_digit(c) || c == '.' || c == '-' || c == '_';
  });
}

}  // namespace node
