// The monitors that Muster knows. Each is one file in slack/features/alerts/monitors, whose format
// is in CONTRIBUTING.md.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "slack/base/text/embedded_file.h"
#include "slack/features/alerts/formats/mapping.h"

namespace slack {

[[nodiscard]] std::span<const EmbeddedFile> monitor_files();

}  // namespace slack

namespace slack::alerts {

inline constexpr std::string_view kGenericSource = "generic";
inline constexpr std::string_view kMailSource = "email";

// How to read a monitor's stock e-mail.
struct MailFormat {
  Mapping mapping;
  bool has_run = false;
  // If a message stands for a group: the list of its firing alerts, and what identifies each.
  MappedField members{};
  std::shared_ptr<const re2::RE2> member{};
};

struct Monitor {
  std::string title;
  std::string hint;
  std::string path;
  std::string snippet;
  bool needs_routing_key = false;
  bool has_run = false;        // The real program has sent alerts to Muster.
  bool has_vague_key = false;  // Its key may be the same for two things that fail.
  bool is_generic = false;     // Its alerts belong to that source, unless the address names it.
  Mapping mapping{};           // For a protocol that has a reader of its own, only `when` is set.
  std::optional<MailFormat> mail{};

  [[nodiscard]] bool only_mails() const { return mail && mapping.when.empty(); }
  // Applies `mapping`.
  [[nodiscard]] crdt::Result<AlertEvent> read(const nlohmann::json& body) const;
};

// By the source's name.
[[nodiscard]] const std::map<std::string, Monitor, std::less<>>& monitors();
// The body of GET /api/v1/monitors.
[[nodiscard]] nlohmann::json monitors_json();

}  // namespace slack::alerts
