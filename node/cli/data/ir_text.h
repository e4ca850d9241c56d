// Formats the incident API's responses for a terminal. Control characters in them are escaped.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

namespace node::cli {

[[nodiscard]] std::string incident_list_text(const nlohmann::json& incidents);
[[nodiscard]] std::string incident_text(const nlohmann::json& incident);
[[nodiscard]] std::string timeline_text(const nlohmann::json& timeline);
// For CLI::Option::check(). Returns "" for an id.
[[nodiscard]] std::string objection_to_incident_id(const std::string& id);
// Keeps line feeds, and ends with one.
[[nodiscard]] std::string terminal_lines(std::string_view text);

}  // namespace node::cli
