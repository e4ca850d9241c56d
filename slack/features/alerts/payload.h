// Parses the body of an Alertmanager or Grafana webhook. Both use the same format.
#pragma once

#include <compare>
#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "slack/base/text/labels.h"

namespace slack::alerts {

// One period in which an alert fires. The fingerprint alone recurs in the next period.
struct FiringId {
  crdt::WallTime start;  // In whole milliseconds.
  std::uint64_t fingerprint = 0;

  // "<fingerprint in hexadecimal>-<start in Unix milliseconds>".
  [[nodiscard]] std::string text() const;
  [[nodiscard]] static std::optional<FiringId> from_text(std::string_view text);

  auto operator<=>(const FiringId&) const = default;
};

struct AlertLink {
  std::string_view label;  // A static string.
  std::string url;
};

// All texts are untrusted plain text.
struct Alert {
  FiringId id;
  std::optional<crdt::WallTime> end{};  // Set if the alert is resolved. Not before the start.
  Labels labels{};
  Labels annotations{};
  std::string values{};  // Of Grafana's queries, such as "A=97.5, B=1".
  std::vector<AlertLink> links{};
  std::string title{};                    // If set, it replaces the label "alertname" in texts.
  std::optional<crdt::WallTime> since{};  // If set, it replaces the id's start in texts.
};

struct Payload {
  std::string group_key;
  Labels group_labels;
  std::vector<Alert> alerts;  // Sorted by id, without duplicates.
  std::size_t truncated = 0;  // How many more the sender left out.
  bool repeats = true;        // Whether the sender delivers a firing alert again.
};

// Ignores unknown keys. An error starts with the JSON path or the line of its cause.
[[nodiscard]] crdt::Result<Payload> parse_payload(std::string_view body);

// Reads RFC 3339. Keeps the milliseconds, which tell whether an alert began before or after a
// resolution.
[[nodiscard]] std::optional<crdt::WallTime> parse_alert_time(const std::string& raw);

// Returns a string without surrounding white space, "" for null, and otherwise JSON text.
[[nodiscard]] std::string scalar_text(const nlohmann::json& value);
// Returns the scalar_text() of a value or of up to 100 items of a list, without empty and nested
// ones.
[[nodiscard]] std::vector<std::string> scalar_texts(const nlohmann::json& value);

}  // namespace slack::alerts
