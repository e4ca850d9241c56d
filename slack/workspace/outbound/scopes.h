// Compares the scopes that Slack has granted to a token with those that the app asks for.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace slack {

inline constexpr std::string_view kScopesHeader = "x-oauth-scopes";

// `granted` is the value of that header. Returns nothing if it is empty.
[[nodiscard]] inline std::optional<std::vector<std::string>> missing_scopes(
    std::string_view granted, const std::set<std::string_view>& wanted) {
  std::string list = ',' + std::string(granted) + ',';
  std::erase(list, ' ');
  if (list == ",,") return std::nullopt;
  std::vector<std::string> missing;
  for (const std::string_view scope : wanted) {
    if (!list.contains(',' + std::string(scope) + ',')) missing.emplace_back(scope);
  }
  return missing;
}

// These only enable a warning, and schedules that name a user group.
[[nodiscard]] inline bool is_optional_scope(std::string_view scope) {
  return scope == "emoji:read" || scope.starts_with("usergroups:");
}

}  // namespace slack
