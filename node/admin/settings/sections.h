// The parts of a peer's configuration that the cluster can store. See docs/guides/settings.md.
//
// A *form* holds the settings of one section, as the API takes them and the cluster stores them. It
// is a flat object with the keys of the file, except that "token" holds the secret that
// "token_file" would name. Only the rows that are marked as shared are read, so a form cannot name
// a file, a variable or a proxy.
#pragma once

#include <array>
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "node/admin/settings/rows.h"
#include "slack/runtime/feature/documents.h"

namespace node {

inline constexpr std::array kSettingsDocuments{slack::documents::kProviders.prefix,
                                               slack::documents::kClusterSettings.prefix};

inline constexpr const char* kRetentionSection = "retention";
inline constexpr const char* kTrackerSection = "tracker";
inline constexpr std::string_view kWebhookSectionPrefix = "webhooks.";

using SettingForms = std::map<std::string, nlohmann::json, std::less<>>;  // By section.

// These have only their shared rows. The list lacks the webhooks, of which each is a section.
[[nodiscard]] const std::vector<ConfigSection>& setting_sections();

// Both also take the name of a provider that shares a section, such as "sms".
[[nodiscard]] crdt::Result<ConfigSection> find_setting_section(std::string_view name);
[[nodiscard]] crdt::Result<ConfigSection> find_provider_section(std::string_view name);

// The key of the document that stores the section.
[[nodiscard]] std::string document_of(const ConfigSection& section);
// Lists the keys of its form, for a message.
[[nodiscard]] std::string key_names_of(const ConfigSection& section);

// Returns null if there is none.
[[nodiscard]] const nlohmann::json& form_in(const SettingForms& forms, std::string_view section);

}  // namespace node
