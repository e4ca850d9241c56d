// Command line options whose text is validated and normalized by a parser.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "slack/base/ids/slack_id.h"
#include "slack/workspace/persona/input/fields.h"

namespace node::cli {

// An error from `parse` becomes a usage error. `value` must outlive `command`.
inline CLI::Option* add_parsed_option(CLI::App& command, const std::string& name,
                                      std::string& value,
                                      crdt::Result<std::string> (*parse)(std::string_view),
                                      const std::string& help) {
  const auto assign = [name, &value, parse](const std::string& text) {
    const auto parsed = parse(text);
    if (!parsed) throw CLI::ValidationError(name, parsed.error().message);
    value = *parsed;
  };
  return command.add_option_function<std::string>(name, assign, help);
}

inline void add_team_option(
    CLI::App& command, std::string& team,
    const std::string& help = "The workspace id; optional if the peer is configured for only one") {
  const auto parse = [](std::string_view text) { return slack::parse_id(text, "TE"); };
  add_parsed_option(command, "--team", team, parse, help);
}

}  // namespace node::cli
