// The pages that people read. They have no scripts, and their links to each other are relative.
#pragma once

#include <string>
#include <string_view>

#include "slack/features/status/site/snapshot.h"

namespace slack::status_page {

inline constexpr std::string_view kFrontPagePath = "index.html";
inline constexpr std::string_view kStylePath = "style.css";
inline constexpr std::string_view kFeedPath = "history.atom";
inline constexpr std::string_view kRssPath = "history.rss";
// The front page without reloading, which would interrupt a screen reader.
inline constexpr std::string_view kPausedPagePath = "paused.html";

enum class Reload { kNever, kEveryMinute };

// That of the present year has no number, so that links to it stay valid.
[[nodiscard]] std::string history_page_path(const Snapshot& page, int year);

[[nodiscard]] std::string front_page(const Snapshot& page, Reload reload);
[[nodiscard]] std::string history_page(const Snapshot& page, int year);
// If the incident has been withdrawn, the page says only that.
[[nodiscard]] std::string incident_page(const Snapshot& page, const PublicIncident& incident);
[[nodiscard]] std::string missing_page(const Snapshot& page);

// The planned times and the updates, newest first, as HTML that needs no style sheet.
[[nodiscard]] std::string updates_html(const Snapshot& page, const PublicIncident& incident);

[[nodiscard]] std::string_view style_sheet();

}  // namespace slack::status_page
