// A small page for a browser that is not signed in, such as at the end of an OAuth flow.
#pragma once

#include <string_view>

#include "slack/feature/route.h"

namespace slack {

// All arguments are plain text. The button, if it has a label, posts to the address of the page.
[[nodiscard]] RouteResponse web_page(int status, std::string_view title, std::string_view text,
                                     std::string_view button = {});

}  // namespace slack
