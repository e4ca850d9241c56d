// The pages that people read. They have no scripts, and all their links are relative.
#pragma once

#include <string>
#include <string_view>

#include "slack/features/status/site/snapshot.h"

namespace slack::status_page {

inline constexpr std::string_view kFrontPagePath = "index.html";
inline constexpr std::string_view kStylePath = "style.css";
inline constexpr std::string_view kFeedPath = "history.atom";

// That of the present year has no number, so that links to it stay valid.
[[nodiscard]] std::string history_page_path(const Snapshot& page, int year);

[[nodiscard]] std::string front_page(const Snapshot& page);
[[nodiscard]] std::string history_page(const Snapshot& page, int year);
// If the incident has been withdrawn, the page says only that.
[[nodiscard]] std::string incident_page(const Snapshot& page, const PublicIncident& incident);
[[nodiscard]] std::string missing_page(const Snapshot& page);

// The planned times and the updates, newest first, as HTML that needs no style sheet.
[[nodiscard]] std::string updates_html(const PublicIncident& incident);

[[nodiscard]] std::string_view style_sheet();

}  // namespace slack::status_page
