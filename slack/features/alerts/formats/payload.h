// Parses the body of an Alertmanager or Grafana webhook. Both use the same format.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "slack/domain/alert/model/alert.h"

namespace slack::alerts {

struct Payload {
  std::string group_key;
  Labels group_labels;
  std::vector<Alert> alerts;  // Sorted by id, without duplicates.
  std::size_t truncated = 0;  // How many more the sender left out.
  bool repeats = true;        // Whether the sender delivers a firing alert again.
  // Set if the body says that it lists the whole group: the address of its server, or "".
  std::optional<std::string> complete_from{};
};

// Ignores unknown keys. An error starts with the JSON path or the line of its cause.
[[nodiscard]] crdt::Result<Payload> parse_payload(std::string_view body);

// These apply printable_text(). A label that it leaves empty is dropped.
[[nodiscard]] Labels printable_labels(Labels labels);
[[nodiscard]] Alert printable_alert(Alert alert);

// Reads RFC 3339. Keeps the milliseconds, which tell whether an alert began before or after a
// resolution.
[[nodiscard]] std::optional<crdt::WallTime> parse_alert_time(const std::string& raw);

// Returns a string without surrounding white space, "" for null, and otherwise JSON text.
[[nodiscard]] std::string scalar_text(const nlohmann::json& value);

}  // namespace slack::alerts
