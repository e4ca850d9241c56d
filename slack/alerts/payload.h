// Parses the body of an Alertmanager or Grafana webhook. Both use the same format.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"

namespace slack::alerts {

using Labels = std::map<std::string, std::string, std::less<>>;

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
};

struct Payload {
  std::string group_key;
  Labels group_labels;
  std::vector<Alert> alerts;  // Sorted by id, without duplicates.
  std::size_t truncated = 0;  // How many more the sender left out.
};

// Ignores unknown keys. An error starts with the JSON path or the line of its cause.
[[nodiscard]] crdt::Result<Payload> parse_payload(std::string_view body);

// Returns "" if there is no such entry. The name's case does not matter.
[[nodiscard]] std::string_view label_value(const Labels& labels, std::string_view name);

}  // namespace slack::alerts
