// The section "paging" of a peer's configuration.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "slack/runtime/feature/settings.h"

namespace slack::oncall {

// A provider without a URL is not configured.
struct ProviderSettings {
  std::string url{};
  std::string user{};    // The account.
  std::string secret{};  // As the operator wrote it.
  std::string from{};    // The sender's address.
  // What only this provider has. It chooses the keys.
  std::map<std::string, std::string, std::less<>> more{};
  std::map<std::string, std::string, std::less<>> secrets{};

  // Returns "" for an absent key of `more`.
  [[nodiscard]] std::string at(std::string_view key) const {
    const auto found = more.find(key);
    return found == more.end() ? "" : found->second;
  }

  bool operator==(const ProviderSettings&) const = default;
};

struct PagingSettings {
  std::string public_url{};  // Where phones and providers reach the cluster. May be empty.
  std::map<std::string, ProviderSettings, std::less<>> providers{};  // By ProviderSection::key.

  [[nodiscard]] const ProviderSettings& section(std::string_view key) const {
    static const ProviderSettings kAbsent;
    const auto found = providers.find(key);
    return found == providers.end() ? kAbsent : found->second;
  }

  bool operator==(const PagingSettings&) const = default;
};

// Where phones and providers reach the cluster, without a trailing slash.
[[nodiscard]] inline const std::string& public_base_url(const AppSettings& settings) {
  const std::string& own = settings.of<PagingSettings>().public_url;
  if (!own.empty()) return own;
  return settings.public_url.empty() ? settings.console_url : settings.public_url;
}

}  // namespace slack::oncall
