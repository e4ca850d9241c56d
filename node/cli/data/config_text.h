// Formats shared keys for the terminal.
#pragma once

#include <iostream>
#include <nlohmann/json.hpp>
#include <string>

#include "node/os/log.h"
#include "slack/base/json/exact_json.h"

namespace node::cli {

// Returns the `value` of `entry` on one line: a string without quotes, anything else as JSON.
inline std::string config_value_text(const nlohmann::json& entry) {
  const nlohmann::json& value = slack::child(entry, "value");
  return escape_control(value.is_string() ? value.get<std::string>()
                                          : slack::exact_json_text(value));
}

// Prints the concurrent values of `entry` to standard error, each after `lead`.
inline void print_config_conflicts(const nlohmann::json& entry, const std::string& lead) {
  for (const nlohmann::json& rival : slack::child(entry, "conflict")) {
    std::cerr << lead << "in conflict with " << config_value_text(rival) << ", set by "
              << escape_control(slack::string_at(rival, "set_by"))
              << "; set it again to settle it\n";
  }
}

// Prints the key, a tab and the value.
inline void print_config_line(const nlohmann::json& entry) {
  const std::string key = escape_control(slack::string_at(entry, "key"));
  std::cout << key << '\t' << config_value_text(entry) << '\n';
  print_config_conflicts(entry, key + " is ");
}

}  // namespace node::cli
