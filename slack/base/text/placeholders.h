// Templates with placeholders such as "${monitor.name}".
#pragma once

#include <string_view>

#include "slack/base/text/ascii.h"

namespace slack {

// Calls `visit` with the text before each placeholder and its path, and last with the rest and an
// empty path. Returns false for a placeholder that is empty or not closed.
template <class Visit>
bool for_each_placeholder(std::string_view text, Visit visit) {
  for (std::size_t open = 0; (open = text.find("${")) != text.npos;) {
    const std::size_t close = text.find('}', open);
    if (close == text.npos) return false;
    const std::string_view path = trim(text.substr(open + 2, close - open - 2));
    if (path.empty()) return false;
    visit(text.substr(0, open), path);
    text.remove_prefix(close + 1);
  }
  visit(text, std::string_view());
  return true;
}

}  // namespace slack
