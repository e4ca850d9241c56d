// Reads the text of HTML that monitors send. The results are untrusted plain text.
#pragma once

#include <string>
#include <string_view>

namespace slack {

// Replaces references such as "&amp;" and "&#39;". Those that are not valid stay.
[[nodiscard]] std::string decode_entities(std::string_view text);

// Leaves out tags, comments, styles and scripts. Each block becomes a line.
[[nodiscard]] std::string text_of_html(std::string html);

}  // namespace slack
