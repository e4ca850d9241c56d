// Reads a Slack id from a JSON document.
#pragma once

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "slack/inbound/slash_command.h"
#include "slack/json/value_reader.h"
#include "slack/text/ascii.h"

namespace slack {

// Returns an id that starts with one of `kinds`. `what` describes it for the error.
[[nodiscard]] inline std::string read_slack_id(const ValueReader& value, std::string_view kinds,
                                               std::string_view what) {
  std::string read(value.json().is_string() ? trim(value.json().get_ref<const std::string&>())
                                            : "");
  if (is_slack_id(read) && kinds.find(read.front()) != std::string_view::npos &&
      std::ranges::none_of(read, is_lower)) {
    return read;
  }
  value.fail("expected " + std::string(what));
  return {};
}

}  // namespace slack
