// The section "paging" of a peer's configuration, and the providers that are set for the cluster.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/sites/place.h"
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
  // The same for `secrets`.
  [[nodiscard]] std::string secret_at(std::string_view key) const {
    const auto found = secrets.find(key);
    return found == secrets.end() ? "" : found->second;
  }

  bool operator==(const ProviderSettings&) const = default;
};

using ProviderMap =
    std::map<std::string, ProviderSettings, std::less<>>;  // By ConfigSection::name.

[[nodiscard]] inline const ProviderSettings& find_settings(const ProviderMap& all,
                                                           std::string_view key) {
  static const ProviderSettings kAbsent;
  const auto found = all.find(key);
  return found == all.end() ? kAbsent : found->second;
}

// The replica keeps these up to date. See node/admin/settings/store.h.
struct SharedProviders {
  ProviderMap providers{};
  std::map<std::string, std::string> problems{};  // By the same keys. Each ends a sentence.
  bool operator==(const SharedProviders&) const = default;
};

struct PagingSettings {
  std::string public_url{};  // Where phones and providers reach the cluster. May be empty.
  ProviderMap providers{};   // From this peer's file.
  SharedProviders shared{};

  // The peer's file takes precedence.
  [[nodiscard]] const ProviderSettings& section(std::string_view key) const {
    const ProviderSettings& own = find_settings(providers, key);
    return own.url.empty() && shared.providers.contains(key) ? find_settings(shared.providers, key)
                                                             : own;
  }
  bool operator==(const PagingSettings&) const = default;
};

// Where phones and providers reach the cluster, without a trailing slash. A link that is used at
// once comes from sites::addresses_for_links() instead.
[[nodiscard]] inline const std::string& public_base_url(const AppSettings& settings) {
  const std::string& own = settings.of<PagingSettings>().public_url;
  if (!own.empty()) return own;
  const bool prefers_site =
      !settings.of<sites::Place>().url.empty() && !sites::is_public(settings, settings.public_url);
  return settings.public_url.empty() || prefers_site ? sites::console_url(settings)
                                                     : settings.public_url;
}

// The addresses from the settings that monitors, browsers and phones use.
[[nodiscard]] inline std::vector<std::string> shared_urls(const AppSettings& settings) {
  return {sites::console_url(settings), public_base_url(settings)};
}

}  // namespace slack::oncall
