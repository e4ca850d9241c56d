// The severity levels that an incident can have.
#pragma once

#include <span>
#include <string>

namespace slack::incident {

struct Severity {
  std::string name;   // Stored, and typed after `sev`: 1 to 16 of a-z and 0-9.
  std::string label;  // Shown to users, and accepted in place of the name. Plain text.
  std::string description{};
  std::string page{};  // The policy that setting it pages, if any.

  bool operator==(const Severity&) const = default;
};

// Begins the label of each standard severity, and of one that the settings do not define.
inline constexpr const char* kSeverityLabelPrefix = "SEV";

// "1" to "4", labelled "SEV1" to "SEV4". The most severe comes first.
[[nodiscard]] std::span<const Severity> standard_severities();

}  // namespace slack::incident
