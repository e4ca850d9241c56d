// Reads the replicated configuration, in which the key K is the document "config/K".
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

#include "crdt/base/duration.h"
#include "crdt/base/result.h"
#include "crdt/document/document.h"
#include "slack/base/json/read_value.h"
#include "slack/base/text/ascii.h"
#include "slack/runtime/feature/shared_entry.h"

namespace slack {

inline constexpr std::string_view kAppliedKey = "incident/applied";  // Describes the last apply.

// The keys whose values can name entries of on-call. One that ends with a slash is a family.
inline constexpr std::string_view kSettingsKey = "incident/settings";
inline constexpr std::string_view kPlaybookKeyPrefix = "incident/playbooks/";
inline constexpr std::string_view kRulesKey = "incident/alerts";
inline constexpr std::string_view kHeartbeatKeys = "incident/heartbeats/";
inline constexpr std::string_view kPageSettingsKey = "incident/status_page";

// The JSON text in a key's document, or "null".
[[nodiscard]] inline std::string config_value(const crdt::Document& document) {
  return read_entry(document).value_or("null");
}

inline constexpr std::size_t kSettingNameCharsMax = 32;
inline constexpr std::string_view kSettingNameRule =
    "a name has 1 to 32 of a-z, 0-9, - and _, as in \"db-primary\" or \"24x7\", and is not a "
    "number or a duration";

// Whether `name` can name a playbook, a read model, a schedule or a policy.
[[nodiscard]] inline bool is_setting_name(std::string_view name) {
  const auto fits = [](char c) { return is_lower(c) || is_digit(c) || c == '-' || c == '_'; };
  if (name.empty() || name.size() > kSettingNameCharsMax || !std::ranges::all_of(name, fits))
    return false;
  // A command would take "2h" for a duration, and "12" or "12b" for a task.
  const std::size_t digits = std::min(name.find_first_not_of("0123456789"), name.size());
  return is_lower(name.front()) ||
         (digits > 0 && name.size() > digits + 1 && std::ranges::any_of(name, is_lower) &&
          !crdt::parse_duration(name));
}

// A SharedKey::validate for a single key, whose value `kRead` reads.
template <auto kRead>
[[nodiscard]] crdt::Result<void> validate_single(std::string_view, std::string_view json) {
  return read_value(json, Strictness::kInput, kRead);
}

// A SharedKey::validate for a family with such names, whose values `kRead` reads.
template <auto kRead>
[[nodiscard]] crdt::Result<void> validate_named(std::string_view name, std::string_view json) {
  if (!is_setting_name(name)) return crdt::Error("$: " + std::string(kSettingNameRule));
  if (json == "null") return {};
  return read_value(json, Strictness::kInput, kRead);
}

}  // namespace slack
