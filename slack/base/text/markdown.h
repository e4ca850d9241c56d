// Markdown that users write: CommonMark with GitHub's tables, strikethrough and bare links.
//
// HTML in it stays text, pictures become links, and only http, https and mailto links work.
// Headings start at the third level, below those of a document's title and sections. Text that is
// nested too deeply, or that would grow too much, is shown as a code block.
#pragma once

#include <string>
#include <string_view>

namespace slack {

[[nodiscard]] std::string markdown_to_html(std::string_view markdown);

// Returns Markdown that shows the same, and that cannot affect the text that follows it. If that
// cannot be written, it returns the text as a code block.
[[nodiscard]] std::string contained_markdown(std::string_view markdown);

}  // namespace slack
