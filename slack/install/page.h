// The page that a browser shows at the end of an OAuth flow.
#pragma once

#include <string_view>

#include "slack/feature/route.h"

namespace slack::install {

// `title` and `text` are plain text.
[[nodiscard]] RouteResponse page(int status, std::string_view title, std::string_view text);

}  // namespace slack::install
