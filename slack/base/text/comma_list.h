// Joins names for a message.
#pragma once

#include <functional>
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

}  // namespace slack
