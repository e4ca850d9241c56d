// The parts of a peer's configuration that the cluster can store. See docs/guides/settings.md.
//
// A *form* holds the settings of one section, as the API takes them and the cluster stores them. It
// is a flat object with the keys of the file, except that "token" holds the secret that
// "token_file" would name. Only the keys that are listed here are read, so a form cannot name a
// file, a variable or a proxy.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "slack/runtime/feature/documents.h"

namespace slack::oncall {
struct ProviderSection;
}

namespace node {

inline constexpr std::array kSettingsDocuments{slack::documents::kProviders.prefix,
                                               slack::documents::kClusterSettings.prefix};

inline constexpr const char* kSlackSection = "slack";
// A value of slack.enabled in a file. It takes no precedence over the cluster's settings.
inline constexpr const char* kSlackIfConfigured = "auto";
inline constexpr const char* kRetentionSection = "retention";
inline constexpr const char* kTrackerSection = "tracker";
inline constexpr std::string_view kWebhookSectionPrefix = "webhooks.";
inline constexpr std::int64_t kRetentionDays = 365;
inline constexpr std::int64_t kRetentionDaysMin = 2;
inline constexpr std::int64_t kRetentionDaysMax = 36'500;

using SettingForms = std::map<std::string, nlohmann::json, std::less<>>;  // By section.

struct SettingKey {
  std::string name;
  nlohmann::json fallback = "";  // Gives the type. An absent key means the same as this value.
  bool is_secret = false;
  // Stored on its own, so that a concurrent change of another key survives. The other keys of a
  // section belong together, like a server and its login.
  bool is_separate = false;
  std::string place{};  // A JSON pointer into the file, if it is not below its section's place.
};

struct SettingSection {
  std::string name;
  // A JSON pointer into the file. For a webhook, it names the list.
  std::string place;
  std::vector<SettingKey> keys;
  // Whether a file replaces the cluster's form key by key. Otherwise it replaces all of it.
  bool mixes = false;
  bool has_secret_path = false;  // The path of its URL is often the credential.
  const slack::oncall::ProviderSection* provider = nullptr;

  // Returns nullptr for an unknown key.
  [[nodiscard]] const SettingKey* find(std::string_view key) const;
  [[nodiscard]] bool is_secret(std::string_view key) const;
  [[nodiscard]] bool is_webhook() const { return name.starts_with(kWebhookSectionPrefix); }
  [[nodiscard]] std::string document() const {
    return std::string(kSettingsDocuments.at(provider != nullptr ? 0 : 1));
  }
};

// All but the webhooks, of which each is a section.
[[nodiscard]] const std::vector<SettingSection>& setting_sections();

// Both also take the name of a provider that shares a section, such as "sms".
[[nodiscard]] crdt::Result<SettingSection> find_setting_section(std::string_view name);
[[nodiscard]] crdt::Result<SettingSection> find_provider_section(std::string_view name);

// Returns null if there is none.
[[nodiscard]] const nlohmann::json& form_in(const SettingForms& forms, std::string_view section);

}  // namespace node
