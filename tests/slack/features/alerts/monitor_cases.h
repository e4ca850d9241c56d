// The cases under `tests` in the monitors' files.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/features/alerts/formats/monitors.h"

namespace tests {

struct MonitorCase {
  std::string monitor;
  nlohmann::json given;
  bool is_first = false;  // Among the file's cases for the same address.

  [[nodiscard]] bool is_mail() const { return given.contains("mail"); }
  [[nodiscard]] std::string address() const { return is_mail() ? "email" : "generic"; }

  // Returns the case's own body, or the one that `change` names, such as "recovery".
  [[nodiscard]] std::string body(const std::string& change = "") const {
    nlohmann::json body = given.at(is_mail() ? "mail" : "body");
    if (!change.empty()) body.merge_patch(given.at(change));
    return body.is_string() ? body.get<std::string>() : body.dump();
  }
};

inline std::vector<MonitorCase> monitor_cases() {
  std::vector<MonitorCase> cases;
  for (const auto& [path, content] : slack::monitor_files()) {
    const nlohmann::json file = slack::parse_edited_file(content).value();
    std::string seen;
    for (const nlohmann::json& given : file.at("tests")) {
      MonitorCase& one =
          cases.emplace_back(MonitorCase{std::string(path.substr(0, path.find('.'))), given});
      one.is_first = !seen.contains(one.address());
      seen += one.address();
    }
  }
  return cases;
}

}  // namespace tests
