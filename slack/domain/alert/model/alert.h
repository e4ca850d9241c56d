// One alert, as its sender reports it.
#pragma once

#include <chrono>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "crdt/base/instant.h"
#include "slack/base/text/labels.h"

namespace slack::alerts {

// Two replicas of Prometheus report starts that differ by up to their evaluation interval.
inline constexpr std::chrono::minutes kStartsDifferMax{2};

// One period in which an alert fires. The fingerprint alone recurs in the next period.
struct FiringId {
  crdt::WallTime start;  // In whole milliseconds.
  std::uint64_t fingerprint = 0;

  // "<fingerprint in hexadecimal>-<start in Unix milliseconds>".
  [[nodiscard]] std::string text() const;
  [[nodiscard]] static std::optional<FiringId> from_text(std::string_view text);

  static auto fields(auto& self) { return std::tie(self.start, self.fingerprint); }

  auto operator<=>(const FiringId&) const = default;
};

struct AlertLink {
  std::string label;
  std::string url;

  static auto fields(auto& self) { return std::tie(self.label, self.url); }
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

  // It is stored in this order, so that a size limit cuts the least important parts.
  static auto fields(auto& self) {
    return std::tie(self.id, self.since, self.title, self.labels, self.links, self.values,
                    self.annotations);
  }
};

}  // namespace slack::alerts
