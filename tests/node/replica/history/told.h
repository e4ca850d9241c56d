// Reads the histories of a shop's alerts.
#pragma once

#include "tests/node/replica/services/shop.h"

namespace tests::paging {

inline std::string history_path(Shop& team, const std::string& title) {
  return "/alerts/" + team.listed(title).at("id").get<std::string>() + "/history";
}

// The sentences, one on each line.
inline std::string story_of(Shop& team, const std::string& title, const api::Via& via = {}) {
  std::string text;
  const json history = team.read(history_path(team, title), via);
  for (const json& event : history.at("events"))
    text.append(event.at("text").get<std::string>()) += '\n';
  return text;
}

inline std::vector<std::string> found_titles(Shop& team, const std::string& query,
                                             const api::Via& via = {}) {
  std::vector<std::string> titles;
  const json found = team.read("/firings?" + query, via);
  for (const json& firing : found.at("firings")) titles.push_back(firing.at("alert").at("title"));
  return titles;
}

inline constexpr const char* kNamedPeople =
    R"({"people": {"U1": {"name": "Ann"}, "U2": {"name": "Bob", "zone": "Asia/Tokyo"}}})";

}  // namespace tests::paging
