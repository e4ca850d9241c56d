// Parses the paths and labels of a channel's tasks for the checkers.
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/documents.h"

namespace simulation {

inline constexpr std::string_view kTaskPaths = "t/";
inline constexpr std::string_view kPastTaskPaths = "t0";

// In other documents, "t/" can stand for the peer with that letter.
[[nodiscard]] inline bool can_have_tasks(std::string_view key) {
  return slack::documents::kIncident.has(key);
}

// Returns "3f2a" for "t/3f2a/status".
[[nodiscard]] inline std::string_view task_in(std::string_view path) {
  const std::string_view rest = path.substr(kTaskPaths.size());
  return rest.substr(0, rest.find('/'));
}

// Returns 7 for "7b".
[[nodiscard]] inline std::optional<std::uint32_t> label_number(std::string_view label) {
  std::uint32_t number = 0;
  const auto [end, error] = std::from_chars(label.data(), label.data() + label.size(), number);
  return error == std::errc{} ? std::optional(number) : std::nullopt;
}

[[nodiscard]] inline std::string describe_value(std::string_view path, std::string_view value,
                                                std::string_view document) {
  std::string words(path);
  return words.append(" = ").append(value).append(" in ").append(document);
}

}  // namespace simulation
