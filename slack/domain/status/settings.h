// The section `status_page` of `muster apply`. See docs/reference/status-page.md.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/incident/settings/settings.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/documents.h"

namespace slack::status_page {

inline const std::string kPageSettingsDocument = documents::kShared.key(kPageSettingsKey);
inline constexpr std::size_t kComponentsMax = 80;  // Slack's form has one block for each.

struct Component {
  std::string id;
  std::string name;
  std::string description{};
  std::optional<std::chrono::sys_days> since{};  // The first day of its history.
};

struct PageSettings {
  std::string title;
  std::string url;                      // Without a trailing slash.
  std::vector<Component> components{};  // In the page's order.
  incident::Permission publishers{};
  std::chrono::seconds remind_after = std::chrono::hours(1);  // Zero for never.
  std::string bucket{};                                       // Empty without a copy in S3.
  std::string folder{};                                       // Empty, or it ends with a slash.
  std::string zone = "UTC";

  // Returns nullptr for an unknown id.
  [[nodiscard]] const Component* find(std::string_view id) const;
  [[nodiscard]] std::string url_of(std::string_view public_incident) const;
};

[[nodiscard]] PageSettings read_page_settings(const ValueReader& root);

// Returns nothing if there is no status page.
[[nodiscard]] crdt::Result<std::optional<PageSettings>> load_page_settings(FeatureContext& context);

// The page of a public incident, relative to the status page.
[[nodiscard]] std::string incident_page_path(std::string_view id);

}  // namespace slack::status_page
