// The monitors that Muster knows. Each is one file in slack/features/alerts/monitors, whose format
// is in CONTRIBUTING.md.
#pragma once

#include <map>
#include <span>
#include <string>

#include "slack/base/text/embedded_file.h"
#include "slack/features/alerts/formats/mapping.h"

namespace slack {

[[nodiscard]] std::span<const EmbeddedFile> monitor_files();

}  // namespace slack

namespace slack::alerts {

struct Monitor {
  std::string title;
  std::string hint;
  std::string path;
  std::string snippet;
  bool needs_routing_key = false;
  bool has_run = false;  // The real program has sent alerts to Muster.
  Mapping mapping{};     // For a protocol that has a reader of its own, only `when` is set.
};

// By the source's name.
[[nodiscard]] const std::map<std::string, Monitor, std::less<>>& monitors();
// The body of GET /api/v1/monitors.
[[nodiscard]] nlohmann::json monitors_json();

}  // namespace slack::alerts
