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

// A line above the title, in one of the console's colors.
struct PageBanner {
  enum class Tone { kDanger, kWarning, kSuccess };

  Tone tone = Tone::kDanger;
  std::string text{};
};

// In the order in which they are shown. All texts are plain.
struct WebPage {
  PageBanner banner{};
  std::string title{};
  std::vector<std::string> badges{};
  std::string text{};
  std::vector<PageFact> facts{};
  std::string reply{};  // To the button that was pressed.
  std::vector<PageButton> buttons{};
  std::vector<PageFact> details{};  // Folded.
};

[[nodiscard]] RouteResponse web_page(int status, const WebPage& page);
[[nodiscard]] RouteResponse web_page(int status, std::string_view title, std::string_view text,
                                     const std::vector<PageButton>& buttons = {});

// Sends the browser on to `url` with a GET.
[[nodiscard]] RouteResponse redirect_to(std::string url);

// Returns the value of a cookie in a Cookie header, or "".
[[nodiscard]] std::string_view cookie_in(std::string_view cookies, std::string_view name);

}  // namespace slack
