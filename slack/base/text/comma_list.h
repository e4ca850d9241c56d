// Joins names for a message.
#pragma once

#include <functional>
#include <ranges>
#include <string>

namespace slack {

// Returns "a, b, c". `text_of` gives the text of one item.
template <class Items, class TextOf = std::identity>
[[nodiscard]] std::string comma_list(const Items& items, TextOf text_of = {}) {
  std::string list;
  for (const auto& item : items) {
    list.append(list.empty() ? "" : ", ").append(std::invoke(text_of, item));
  }
  return list;
}

// Returns "a b c".
template <class Texts>
[[nodiscard]] std::string space_list(const Texts& texts) {
  return texts | std::views::join_with(' ') | std::ranges::to<std::string>();
}

}  // namespace slack
