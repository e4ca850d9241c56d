// A small page for a browser that is not signed in, such as at the end of an OAuth flow.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "slack/runtime/feature/route.h"

namespace slack {

struct PageButton {
  std::string label;
  std::string action{};   // The address to which it posts, if that is not the page's own.
  bool is_minor = false;  // It is less prominent, and shares a row with others.
};

struct PageFact {
  std::string label;
  std::string text;
  std::string url{};  // If it is a web address, the text links to it.
};

// All texts are plain. `facts` come before the buttons, and `details` after them.
[[nodiscard]] RouteResponse web_page(int status, std::string_view title, std::string_view text,
                                     const std::vector<PageButton>& buttons = {},
                                     const std::vector<PageFact>& facts = {},
                                     std::string_view details = {});

// Sends the browser on to `url` with a GET.
[[nodiscard]] RouteResponse redirect_to(std::string url);

// Returns the value of a cookie in a Cookie header, or "".
[[nodiscard]] std::string_view cookie_in(std::string_view cookies, std::string_view name);

}  // namespace slack
